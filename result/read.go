package result

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/textfile"
)

// Read reads a result file. name stands in its errors, which say the line where there is one.
func Read(name string, data []byte) (*File, error) {
	data = textfile.Decode(data)
	var head struct {
		Schema  *string `json:"schema"`
		Version string  `json:"version"`
		Engine  string  `json:"engine"`
	}
	if len(bytes.TrimSpace(data)) == 0 {
		return nil, i18n.Errorf("%s: the file is empty; write a result with: mqsim run NAME -f json -o FILE", name)
	}
	if err := json.Unmarshal(data, &head); err != nil {
		return nil, i18n.Errorf("%w: not an mqsim result file; create one with: mqsim run NAME -f json -o FILE", located(name, data, err))
	}
	switch {
	case head.Schema == nil:
		return nil, i18n.Errorf("%s: not an mqsim result file: the key \"schema\" is missing", name)
	case *head.Schema != Schema:
		return nil, i18n.Errorf("%s: schema is %q; this mqsim reads %q", name, *head.Schema, Schema)
	}
	if err := textfile.CheckUTF8(name, data); err != nil {
		return nil, err
	}
	f := new(File)
	if err := strict(data, f); err != nil {
		err = located(name, data, err)
		switch {
		case head.Version != Version:
			err = i18n.Errorf("%w (the file was written by mqsim %s, this is %s)", err, head.Version, Version)
		case head.Engine != "":
			err = i18n.Errorf("%w (the file was written by engine %s; run mqsim version to see your engine version)", err, head.Engine)
		}
		return nil, err
	}
	MakePlain(f)
	f.Redact(credential.HideNothing)
	for i, r := range f.Results {
		if err := r.check(); err != nil {
			return nil, i18n.Errorf("%s: results[%d]: %w", name, i, err)
		}
		r.Checksum = ""
	}
	return f, nil
}

// strict decodes one JSON value and takes no unknown key: a view must not silently show less than the file holds.
func strict(data []byte, v any) error {
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.DisallowUnknownFields()
	if err := dec.Decode(v); err != nil {
		return err
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return i18n.Errorf("unexpected data after the JSON value")
	}
	return nil
}

// located puts file, line and column in front of an error of the decoder.
func located(name string, text []byte, err error) error {
	offset := int64(-1)
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		offset = syntax.Offset - 1
	} else if typ, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		err = i18n.Errorf("%s cannot be a JSON %s", typ.Field, typ.Value)
		offset = typ.Offset - 1
	}
	if bad, ok := errors.AsType[*notNumber](err); ok {
		offset = valueAt(text, bad.literal)
	}
	if offset < 0 {
		return i18n.Errorf("%s: %w", name, err)
	}
	line, column := textfile.Position(text, int(offset))
	return i18n.Errorf("%s:%d:%d: %w", name, line, column, err)
}

// valueAt finds the first value that is written so; -1 if there is none.
func valueAt(data []byte, literal string) int64 {
	for at := 0; ; {
		i := bytes.Index(data[at:], []byte(literal))
		if i < 0 {
			return -1
		}
		at += i
		if !bytes.HasPrefix(bytes.TrimLeft(data[at+len(literal):], " \t\r\n"), []byte(":")) { // no key
			return int64(at)
		}
		at += len(literal)
	}
}

// check finds what a report could not render.
func (r *Result) check() error {
	switch {
	case r == nil:
		return i18n.Errorf("the entry is null")
	case r.Scenario == "" || r.System == "":
		return i18n.Errorf("scenario and system need a name")
	case r.Verdict != Pass && r.Verdict != Fail && r.Verdict != Invalid:
		return i18n.Errorf("verdict %q must be one of: pass, fail, invalid", r.Verdict)
	case r.Window[0].IsNever() || r.Window[1].Cmp(r.Window[0]) <= 0 || r.Window[1].IsNever():
		return i18n.Errorf("window [%v, %v] is not a valid time range", r.Window[0], r.Window[1])
	case r.Series != nil && (r.Series.Step <= 0):
		return i18n.Errorf("series.step %v is not positive", r.Series.Step)
	}
	return nil
}
