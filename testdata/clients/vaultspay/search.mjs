// Fails if one of the files that it is given has a card number of the file numbers: as text,
// packed digits, an integer, hexadecimal or Base64.
import fs from 'node:fs';

function forms(number) {
  const text = Buffer.from(number), integer = Buffer.from(BigInt(number).toString(16).padStart(16, '0'), 'hex');
  const base64 = [0, 1, 2].map(from => text.subarray(from).toString('base64').slice(0, 18));
  return [text, Buffer.from(number, 'hex'), integer, Buffer.from(integer).reverse(), text.toString('hex'), ...base64];
}

const numbers = [...new Set(fs.readFileSync('numbers', 'utf8').trim().split('\n'))], paths = process.argv.slice(2);
for (const path of paths) {
  const content = fs.readFileSync(path);
  if (content.length === 0) throw new Error(`${path} is empty`);
  if (numbers.flatMap(forms).some(form => content.includes(form))) throw new Error(`${path} has a card number`);
}
console.log(`${numbers.length} numbers are in none of ${paths.length} files`);
