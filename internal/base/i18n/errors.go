package i18n

import (
	"errors"
	"io/fs"
	"strings"
)

// translatedError keeps its format and arguments, so that a sentinel error does not read the catalogue.
type translatedError struct {
	format Msg
	args   []any
}

// Errorf is fmt.Errorf for errors that users read. Error returns the English; [ErrorText] returns both languages.
// If the format has a %w, the error wraps all errors among the arguments.
func Errorf(format Msg, args ...any) error { return &translatedError{format, args} }

func (e *translatedError) Error() string { return Sprintf("en", e.format, e.args...) }

func (e *translatedError) Text() Text { return Textf(e.format, e.args...) }

func (e *translatedError) Unwrap() []error {
	if !strings.Contains(string(e.format), "%w") && !strings.Contains(string(e.format), "]w") {
		return nil
	}
	var wrapped []error
	for _, arg := range e.args {
		if err, ok := arg.(error); ok {
			wrapped = append(wrapped, err)
		}
	}
	return wrapped
}

// ErrorText returns the message of an error in both languages. It knows errors with a method Text() Text, such as
// those of Errorf; errors.Join; wrappers that add no words; and the common errors of files. Others stay English.
func ErrorText(err error) Text {
	switch e := err.(type) {
	case nil:
		return Text{}
	case interface{ Text() Text }:
		return e.Text()
	case *fs.PathError:
		return Text{En: e.Error(), Zh: e.Path + ": " + ErrorText(FileError(e.Err)).In("zh")}
	case interface{ Unwrap() error }:
		if inner := e.Unwrap(); inner != nil && inner.Error() == err.Error() {
			return ErrorText(inner)
		}
	case interface{ Unwrap() []error }:
		var en, zh []string
		for _, inner := range e.Unwrap() {
			en, zh = append(en, inner.Error()), append(zh, ErrorText(inner).In("zh"))
		}
		if strings.Join(en, "\n") == err.Error() {
			return Text{En: err.Error(), Zh: strings.Join(zh, "\n")}
		}
	}
	return Raw(err.Error())
}

// FileError returns a translatable form of the common errors of files, and any other error unchanged.
func FileError(err error) error {
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fileError{err, "no such file or directory"}
	case errors.Is(err, fs.ErrPermission):
		return fileError{err, "permission denied"}
	}
	return err
}

type fileError struct {
	error
	msg Msg
}

func (e fileError) Unwrap() error { return e.error }

func (e fileError) Text() Text { return Text{En: e.Error(), Zh: e.msg.In("zh")} }
