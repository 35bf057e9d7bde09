package kafka

import (
	"bytes"
	"errors"
	"io"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/snappy/xerial"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"

	"github.com/mqsim/mqsim/models/kafka/log"
)

// compressionTypes are the values of compression.type, by their number in a batch's attributes.
var compressionTypes = []string{"uncompressed", "gzip", "snappy", "lz4", "zstd"}

// maxRecords bounds the records of a batch after decompression.
const maxRecords = 128 << 20

var errTooLarge = errors.New("the records are too large")

func init() {
	log.RegisterCodec(1, streamCodec{
		reader: func(r io.Reader) (io.Reader, error) { return gzip.NewReader(r) },
		writer: func(w io.Writer) io.WriteCloser { return gzip.NewWriter(w) },
	})
	log.RegisterCodec(2, snappyCodec{})
	log.RegisterCodec(3, streamCodec{
		reader: func(r io.Reader) (io.Reader, error) { return lz4.NewReader(r), nil },
		writer: func(w io.Writer) io.WriteCloser { return lz4.NewWriter(w) },
	})
	log.RegisterCodec(4, zstdCodec{})
}

type streamCodec struct {
	reader func(io.Reader) (io.Reader, error)
	writer func(io.Writer) io.WriteCloser
}

func (c streamCodec) Encode(records []byte) []byte {
	var out bytes.Buffer
	w := c.writer(&out)
	_, _ = w.Write(records) // a buffer does not fail
	_ = w.Close()
	return out.Bytes()
}

func (c streamCodec) Decode(section []byte) ([]byte, error) {
	r, err := c.reader(bytes.NewReader(section))
	if err != nil {
		return nil, err
	}
	out, err := io.ReadAll(io.LimitReader(r, maxRecords+1))
	if len(out) > maxRecords {
		return nil, errTooLarge
	}
	return out, err
}

// snappyCodec reads plain blocks as well as the framing of the Java client.
type snappyCodec struct{}

func (snappyCodec) Encode(records []byte) []byte { return xerial.Encode(nil, records) }

func (snappyCodec) Decode(section []byte) (out []byte, err error) {
	for size := 4 * (len(section) + 64); ; size *= 4 {
		out, err = xerial.DecodeCapped(make([]byte, 0, min(size, maxRecords)), section)
		if !errors.Is(err, xerial.ErrDstTooSmall) || size >= maxRecords {
			return out, err
		}
	}
}

// zstdCodec keeps no encoder or decoder: they hold channels, and sessions may run in different synctest bubbles.
type zstdCodec struct{}

func (zstdCodec) Encode(records []byte) []byte {
	e, _ := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithLowerEncoderMem(true)) // the options are valid
	return e.EncodeAll(records, nil)
}

func (zstdCodec) Decode(section []byte) ([]byte, error) {
	d, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxRecords), zstd.WithDecoderLowmem(true))
	if err != nil {
		return nil, err
	}
	defer d.Close()
	return d.DecodeAll(section, nil)
}
