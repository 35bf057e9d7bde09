package outfile

import (
	"bufio"
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math"
	"os"
	"slices"

	"github.com/mqsim/mqsim/internal/base/textfile"
)

// This file has the marks by which mqsim recognises its own files: a checksum of the content, or else a schema or a header.

// Kind is what a file holds: the name of a format, or the schema of a JSON document. A file replaces only one of its own kind.
type Kind string

// The kinds that have no checksum, besides the schemas of reports.
const (
	// Editable is a file that the user goes on to edit, such as a scenario. It has no mark, so it is never replaced.
	Editable Kind = ""
	// JSONSchema is the schema of scenarios, which has this title.
	JSONSchema Kind = "mqsim scenario"
	// Recording is a recorded session, which begins with this line.
	Recording Kind = "mqsim recording 1"
	// SweepResults has this schema on its first line, and JSON on all others.
	SweepResults Kind = "mqsim.sweep/v1"
)

// syntax is how a format holds a checksum that its readers ignore.
type syntax struct {
	before, after string // the text around the digits
	inObject      bool   // it is the last member of the last object, and otherwise ends the file
}

var (
	hashComment = syntax{before: "# mqsim checksum ", after: "\n"}
	xmlComment  = syntax{before: "\n<!-- mqsim checksum ", after: " -->\n"}
	jsonMember  = syntax{before: `,"mqsim_checksum":"`, after: `"`, inObject: true}
)

// checksums has the formats that a schema does not mark.
var checksums = map[Kind]syntax{
	"table":            {before: "\nmqsim checksum ", after: "\n"},
	"bench":            hashComment,
	"trace":            hashComment,
	"markdown":         xmlComment,
	"html":             xmlComment,
	"junit":            xmlComment,
	"ndjson":           jsonMember,
	"history":          jsonMember,
	"benchmark-action": jsonMember,
	"openmessaging":    jsonMember,
	"ready file":       jsonMember,
	"sarif":            {before: `,"properties":{"mqsim_checksum":"`, after: `"}`, inObject: true},
	"jepsen":           {before: `, :mqsim-checksum "`, after: `"`, inObject: true},
	"csv":              {before: "crc32:", after: "\n"}, // in the last row of a column of its own
}

// tailSize is how far from the end of a file its checksum can begin.
const tailSize = 256

// mark adds the checksum to a complete file, if its kind has one.
func (k Kind) mark(f *os.File) error {
	if k == Baseline {
		return markRuns(f)
	}
	s, hasChecksum := checksums[k]
	if !hasChecksum {
		return nil
	}
	if k == "csv" {
		if err := addChecksumColumn(f); err != nil {
			return err
		}
	}

	tail, offset, err := readTail(f)
	if err != nil || len(tail) == 0 {
		return err
	}
	at := len(tail)
	if s.inObject {
		at = bytes.LastIndexByte(tail, '}')
		if at < 0 {
			return nil
		}
		at = len(bytes.TrimRight(tail[:at], " \n"))
	}
	head, err := k.sumHead(f, offset)
	if err != nil {
		return err
	}
	_, err = f.WriteAt(append([]byte(s.spell(head.add(tail))), tail[at:]...), offset+int64(at))
	return err
}

// addChecksumColumn gives a CSV file, which can have no comment, a further column. The file then ends within the last cell.
func addChecksumColumn(f *os.File) error {
	rows, err := csv.NewReader(io.NewSectionReader(f, 0, math.MaxInt64)).ReadAll()
	if err != nil {
		return err
	}

	cell := "mqsim_checksum"
	for i := range rows {
		rows[i], cell = append(rows[i], cell), ""
	}
	var text bytes.Buffer
	if err := csv.NewWriter(&text).WriteAll(rows); err != nil {
		return err
	}
	_, err = f.WriteAt(bytes.TrimSuffix(text.Bytes(), []byte("\n")), 0)
	return err
}

// checksum is a CRC-32 that leaves out carriage returns, because git and editors convert line ends.
type checksum uint32

func (c checksum) add(text []byte) checksum {
	for piece := range bytes.SplitSeq(text, []byte("\r")) {
		c = checksum(crc32.Update(uint32(c), crc32.IEEETable, piece))
	}
	return c
}

func (c *checksum) Write(text []byte) (int, error) {
	*c = c.add(text)
	return len(text), nil
}

func (s syntax) spell(sum checksum) string { return fmt.Sprintf("%s%08x%s", s.before, sum, s.after) }

// sumHead returns the checksum of the kind, and of a file up to an offset.
func (k Kind) sumHead(f *os.File, offset int64) (checksum, error) {
	sum := checksum(0).add([]byte(k))
	_, err := io.Copy(&sum, io.NewSectionReader(f, 0, offset))
	return sum, err
}

// readTail returns the end of a file, and the offset at which that begins.
func readTail(f *os.File) (tail []byte, offset int64, err error) {
	info, err := f.Stat()
	if err != nil {
		return nil, 0, err
	}
	offset = max(0, info.Size()-tailSize)
	tail, err = io.ReadAll(io.NewSectionReader(f, offset, tailSize))
	return tail, offset, err
}

// isMarked reports whether a file has the mark of a kind. One that cannot be read has none.
func (k Kind) isMarked(path string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer func() { _ = f.Close() }()

	if s, hasChecksum := checksums[k]; hasChecksum {
		return k.matchesChecksum(f, s)
	}
	switch k {
	case Baseline:
		return resultSchema.matchesSchema(f) && !readResults(path).isEdited()
	case resultSchema:
		return k.matchesSchema(f) && !readResults(path).isBaseline()
	case Recording:
		line, err := bufio.NewReader(f).ReadSlice('\n')
		return err == nil && string(line) == string(k)+"\n"
	}
	return k != Editable && k.matchesSchema(f)
}

// matchesChecksum reports whether a file is unchanged, apart from its line ends and its final newline.
func (k Kind) matchesChecksum(f *os.File, s syntax) bool {
	tail, offset, err := readTail(f)
	tail = append(bytes.TrimRight(bytes.ReplaceAll(tail, []byte("\r"), nil), "\n"), '\n')
	at := bytes.LastIndex(tail, []byte(s.before))
	if err != nil || at < 0 {
		isEmptyList := offset == 0 && string(bytes.ReplaceAll(tail, []byte("\n"), nil)) == "[]"
		return s.inObject && isEmptyList // it has no place for a checksum, and nothing to lose
	}

	end := min(len(tail), at+len(s.spell(0)))
	head, err := k.sumHead(f, offset)
	content := slices.Concat(tail[:at], tail[end:])
	matches := func(content []byte) bool { return s.spell(head.add(content)) == string(tail[at:end]) }
	return err == nil && (matches(content) || matches(bytes.TrimSuffix(content, []byte("\n")))) // some formats have no final newline
}

// matchesSchema reports whether a file is a JSON document of the kind, with nothing after it.
func (k Kind) matchesSchema(f io.Reader) bool {
	var document struct{ Schema, Title any }
	in := json.NewDecoder(textfile.NewReader(f))
	if in.Decode(&document) != nil {
		return false
	}
	for k == SweepResults && in.More() {
		if in.Decode(new(json.RawMessage)) != nil {
			return false
		}
	}
	if k == JSONSchema {
		document.Schema = document.Title
	}
	_, err := in.Token()
	return document.Schema == string(k) && errors.Is(err, io.EOF)
}
