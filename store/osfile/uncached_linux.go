package osfile

import "syscall"

const directFlag = syscall.O_DIRECT
