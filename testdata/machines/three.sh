#!/bin/sh
# Sets up three nodes as docs/operate/deploy.md says, on three machines that are network namespaces, makes
# an operator's mistakes on the way, destroys all three, and fails over to a fourth.
# It runs in an empty directory with ./coffer, in namespaces of its own. With ./rootfs the nodes run from that image.
set -eu
mount -t tmpfs tmpfs /run
ip link add lan type bridge
ip address add 10.0.0.100/24 dev lan
ip link set lan up
ip link set lo up
for machine in a:1 b:2 c:3 far:9; do
  name=${machine%:*}
  ip netns add $name
  ip link add to-$name type veth peer name eth0 netns $name
  ip link set to-$name master lan up
  ip -n $name address add 10.0.0.${machine#*:}/24 dev eth0
  ip -n $name link set eth0 up
  ip -n $name link set lo up
  mkdir -p $name/etc $name/volume
done
mkdir store
export COFFER_PROBATION=1s WORK=$PWD

# on MACHINE COMMAND... runs a command without any privilege, with that machine's /etc/coffer and /var/lib/coffer.
if [ -d rootfs ]; then
  mkdir -p "rootfs$WORK/store"
  cat >enter <<'END'
mount --bind rootfs rootfs
mount --bind -o ro "$1/etc" rootfs/etc/coffer
mount --bind "$1/volume" rootfs/var/lib/coffer
mount --bind store "rootfs$WORK/store"
mount -o remount,bind,ro rootfs
shift
exec unshare --user --map-user=1000770123 --map-group=0 --root=rootfs /usr/bin/coffer "$@"
END
else
  cat >enter <<'END'
mount -t tmpfs tmpfs /etc
mount -t tmpfs tmpfs /var/lib
mkdir /etc/coffer /var/lib/coffer
mount --bind "$1/etc" /etc/coffer
mount --bind "$1/volume" /var/lib/coffer
shift
# Systemd passes the file's entries as variables, and not the file.
if [ "$*" = "serve --config /etc/coffer/environment" ]; then
  set -a && . /etc/coffer/environment && set -- serve --data-dir /var/lib/coffer
fi
cd /
exec unshare --user --map-user=1000 --map-group=1000 "$WORK/coffer" "$@"
END
fi
on() {
  machine=$1
  shift
  ip netns exec $machine sh -e enter $machine "$@" --config /etc/coffer/environment
}
start() {
  ip netns exec $1 sh -e enter $1 serve --config /etc/coffer/environment 2>>$1.log &
  echo $! >$1.pid
}
destroy() {
  kill -9 "$(cat $1.pid)"
  wait "$(cat $1.pid)" || true
}
copy() {
  rm -f $2/etc/*
  install -m 600 $1/* $2/etc/
}
fail() {
  echo "FAILED: $*"
  tail -n 15 ./*.log out
  exit 1
}
await() {
  for _ in $(seq 600); do
    "$@" >out 2>&1 && return
    sleep 0.2
  done
  fail "$*"
}
# refused TEXT COMMAND... wants the exit code 3 and a message with that text.
refused() {
  text=$1
  shift
  code=0
  "$@" >out 2>&1 || code=$?
  [ $code = 3 ] && grep -q "$text" out || fail "$* ended with $code, and should say: $text"
}
api() { curl -sSf --noproxy '*' --cacert site/ca.pem "https://$1:4001/ledger/v1/$2" -H "Authorization: Bearer $key" -H 'Content-Type: application/json' ${3:+-d "$3"}; }
says() { on $1 status | grep -q "$2"; }

nodes='--node a=10.0.0.1:7001 --node b=10.0.0.2:7001 --node c=10.0.0.3:7001'
./coffer setup site --cluster bank.example/main --surfaces ledger $nodes --offsite "file://$WORK/store" >out
./coffer setup other --cluster bank.example/main $nodes >out

echo "== the wrong machine's folder"
copy site/a b
refused 'this machine has the address of node b' on b init
copy site/c b
refused 'this machine has the address of node b' on b serve

echo '== b starts before the bank is founded, and c much later'
for name in a b c; do copy site/$name $name; done
start b
await grep -q 'waiting to join' b.log
refused 'only coffer init initializes a cluster' on a serve
refused 'only node a runs coffer init' on c init
on a init >out 2>&1
on a init >out 2>&1
start a
await says b 'node c at 10.0.0.3:7001 has not joined'
key=$(on a ledger create shop 2>out)
api 10.0.0.2 accounts '{"name":"bank","type":"asset","currency":"EUR"}' >out
api 10.0.0.1 accounts '{"name":"ann","type":"liability","currency":"EUR"}' >out

echo '== a folder of another setup'
copy other/c c
refused 'one coffer setup command' on c serve
copy site/c c
start c
await on c status
[ "$(on c cluster members | grep -c 'voter$\|leader$')" = 3 ] && ! on c cluster members | grep -q non-voter || fail 'three voters'

echo '== staff and a posting'
link=$(on b user invite ann@example.org --role accountant)
curl -sSf --noproxy '*' --cacert site/ca.pem "$link" -d password=correct-horse-battery -d again=correct-horse-battery | grep -q 'Add Coffer to your app' || fail 'the invitation'
api 10.0.0.3 transactions '{"postings":[{"debit":"bank","credit":"ann","amount":2500}]}' >out

echo '== a volume that is not mounted, on the founder and on another node'
for name in a c; do
  destroy $name
  mv $name/volume $name/unmounted
  mkdir $name/volume
  copy site/$name $name
  refused 'volume is mounted' on $name serve
  [ $name = c ] || refused 'the cluster is already initialized' on a init
  ! on b status >out || fail 'a voter is missing'
  rmdir $name/volume
  mv $name/unmounted $name/volume
  chmod -R g+rwX $name/volume
  start $name
  await on $name status
done

echo '== the site burns'
await says b 'last restore-tested at'
await says b ' is 0.0 s behind'
for name in a b c; do destroy $name; done
rm -r a/volume/* b/volume/* c/volume/*
refused 'holds its backups' on a init
rm -r site/a site/b site/c
copy site/recovery far
refused 'the recovery folder cannot initialize a new cluster' on far serve
on far backup restore "file://$WORK/store" --take-over >out 2>&1 || fail 'the take-over'
# A container cannot write to its configuration, so the certificate is renewed outside.
[ ! -d rootfs ] || ./coffer cert renew --host 10.0.0.9 --config far/etc/environment >out
start far
await on far status
api 10.0.0.9 accounts/ann | grep -q '"balance":2500' || fail 'the posting'
api 10.0.0.9 'checkpoint?wait=true' | grep -q '^bank.example/main/e2-[0-9a-f]*$' || fail 'the checkpoint'
echo '== all holds'
