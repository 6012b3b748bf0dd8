package osfile

import "os"

// Release closes a file that Lock has taken. Child processes do not share it here.
func Release(file *os.File) error { return file.Close() }
