package textfile

import (
	"bytes"
	"io"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"
)

func TestDecode(t *testing.T) {
	for data, want := range map[string]string{
		"": "", "{": "{", "\xff": "\xff", "\ufeff": "", "\xff\xfe": "", "\ufeff主\r\n": "主\r\n", "\ufeff\xd6\xf7": "\xd6\xf7",
		"\xff\xfe\x3b\x4e\x3d\xd8\x42\xde": "主🙂", "\xfe\xff\x4e\x3b": "主", "\xff\xfea\x00b": "a\ufffd", "a\x00b\x00": "a\x00b\x00",
	} {
		require.Equal(t, want, string(Decode([]byte(data))), "%q", data)
		streamed, err := io.ReadAll(NewReader(iotest.OneByteReader(bytes.NewBufferString(data))))
		require.NoError(t, err)
		require.Equal(t, want, string(streamed), "%q", data)
	}
}

func TestCheckUTF8(t *testing.T) {
	require.NoError(t, CheckUTF8("f", []byte("主\ufffd")))
	require.EqualError(t, CheckUTF8("f", []byte("a\r\n主\ufffd\xd6\xf7")), "f:2:3: invalid UTF-8; save the file as UTF-8")
}

func TestNamesInAnotherEncodingStayDifferent(t *testing.T) {
	const orders, payments = "\xb6\xa9\xb5\xa5", "\xb8\xb6\xbf\xee" // 订单 and 付款 in GBK
	require.NotEqual(t, ReplaceInvalid([]byte(orders)), ReplaceInvalid([]byte(payments)))
	require.Equal(t, "订单 # \ue0f6\ue0c2\ue086\n", string(ReplaceInvalid([]byte("订单 # \xf6\xc2\x86\n"))))
}
