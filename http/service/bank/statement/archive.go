package statement

import (
	"archive/zip"
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"io"
	"path"
	"slices"
	"strings"
)

// The signatures of a member, of the end of an archive, and of a member's row in the directory.
const (
	zipMagic          = "PK\x03\x04"
	emptyZipMagic     = "PK\x05\x06"
	zipDirectoryMagic = "PK\x01\x02"
)

// readArchive reads the members of a ZIP in the order of their names.
func readArchive(in *bufio.Reader, o Options, b *budget, into *File) error {
	members, err := archiveMembers(in)
	if err != nil {
		return err
	}
	var firstSkipped error
	for _, member := range members {
		name := field(member.Name)
		var file File
		err := readMember(member, o, b, &file)
		if err == nil {
			into.addMember(name, &file)
			continue
		}
		refused := &Error{Place: Place{Member: name, Line: refusal(err).Line}, Reason: refusal(err).Reason}
		if !errors.Is(err, errUnknown) {
			return refused
		}
		into.Skipped = append(into.Skipped, name)
		firstSkipped = cmp.Or(firstSkipped, error(refused))
	}
	if len(into.Skipped) == len(members) {
		return cmp.Or(firstSkipped, refuse(1, "the archive is empty: download it from the bank again"))
	}
	return nil
}

// archiveMembers lists the files that a person has packed. It unpacks nothing: package zip holds
// each member to the size that it declares.
func archiveMembers(in io.Reader) (members []*zip.File, err error) {
	packed, err := io.ReadAll(io.LimitReader(in, MaxArchiveBytes+1))
	switch {
	case err != nil:
		return nil, err
	case len(packed) > MaxArchiveBytes:
		return nil, refuse(1, "the ZIP archive is larger than the limit of %d MiB: unpack it, and import its files one by one", MaxArchiveBytes>>20)
	case bytes.Count(packed, []byte(zipDirectoryMagic)) > MaxMembers: // before each of them takes memory
		return nil, refuse(1, "the ZIP archive has more than %d files: unpack it, and import its files one by one or in smaller archives", MaxMembers)
	}
	archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // no name is used as a path
		return nil, refuse(1, "the ZIP archive is incomplete or damaged: download it again")
	}
	var size uint64
	for _, member := range archive.File {
		if member.Name == "[Content_Types].xml" || member.Name == "mimetype" {
			return nil, refuse(1, isSpreadsheet)
		}
		if !byTheSystem(member.Name) {
			members = append(members, member)
			size += min(member.UncompressedSize64, MaxBytes+1)
		}
	}
	if size > MaxBytes {
		return nil, refuse(1, "the ZIP archive unpacks to more than the limit of %d MiB: have the bank export a shorter period", MaxBytes>>20)
	}
	slices.SortStableFunc(members, func(a, b *zip.File) int { return strings.Compare(a.Name, b.Name) })
	return members, nil
}

// byTheSystem tells a folder, or a hidden file that an operating system has added.
func byTheSystem(name string) bool {
	folder, base := path.Split(strings.ReplaceAll(name, `\`, "/"))
	return base == "" || base[0] == '.' || strings.Contains("/"+folder, "/__MACOSX/")
}

func readMember(member *zip.File, o Options, b *budget, into *File) error {
	if member.Flags&1 != 0 {
		return refuse(1, "the file is encrypted: unpack the archive with its password, and import its files")
	}
	if slices.Contains([]string{".xlsx", ".xlsm", ".ods", ".docx", ".odt"}, strings.ToLower(path.Ext(member.Name))) {
		return notABankFile(1, isSpreadsheet) // by its content it would be an archive
	}
	content, err := member.Open()
	if errors.Is(err, zip.ErrAlgorithm) {
		return refuse(1, "the file is compressed with a method other than Deflate: unpack the archive, and import its files")
	}
	if err == nil {
		defer func() { _ = content.Close() }()
		from := &source{in: content}
		err = readPlain(bufio.NewReaderSize(from, MaxRow), o, b, into)
		if err == nil || errors.Is(err, errUnknown) {
			_, _ = io.Copy(io.Discard, from) // the checksum tells a damaged bank file from another kind of file
		}
		if from.err == nil {
			return err
		}
	}
	return refuse(1, "the file is damaged in the archive: download the archive again")
}

// addMember appends what one member of an archive says.
func (f *File) addMember(name string, member *File) {
	for i := range member.Statements {
		member.Statements[i].Member = name
	}
	for i := range member.Outcomes {
		member.Outcomes[i].Member = name
	}
	for i := range member.ACH {
		member.ACH[i].Member = name
	}
	for i := range member.Reports {
		member.Reports[i].Member = name
	}
	f.Statements = append(f.Statements, member.Statements...)
	f.Outcomes = append(f.Outcomes, member.Outcomes...)
	f.Reports = append(f.Reports, member.Reports...)
	f.ACH = append(f.ACH, member.ACH...)
}
