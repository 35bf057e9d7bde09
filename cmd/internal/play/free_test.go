package play

import (
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// press types a key, and waits for the engine.
func (b *tab) press(key string) {
	b.t.Helper()
	b.typeKeys(key)
	b.Do(`new Promise(done => setTimeout(done)).then(mqsimPlay.idle)`)
}

// resizeCluster is a part of TestPage. It reaches a free cluster with one click, and resizes it by keyboard.
func (b *tab) resizeCluster() {
	t := b.t
	b.Do(`mqsimPlay.go('')`)
	require.Equal(t, "true", b.Do(`document.querySelector('#free-kafka').getBoundingClientRect().bottom < innerHeight`))
	b.click("#free-kafka")
	b.await(".sizes")
	b.Do(`mqsimPlay.idle()`)
	require.Equal(t, "1 | 1 | 3 | 200", b.texts(".sizes b"))

	b.Do(`document.querySelector('[data-size="rate less"]').focus()`)
	b.press(kb.Enter)
	b.press(kb.Enter) // the focus has stayed on the button
	b.Do(`document.querySelector('[data-size="partitions less"]').focus()`)
	b.press(kb.Enter) // at the end of its range
	for _, key := range []string{kb.Tab, kb.Enter, kb.Tab, kb.Tab, kb.Enter, kb.Tab, kb.Tab, kb.Enter} {
		b.press(key)
	}
	require.Equal(t, "2 | 2 | 4 | 50", b.texts(".sizes b"))
	require.Equal(t, "8", b.Do(`mqsimPlay.results().results[0].picture.replicas.length`), "two partitions on four brokers")
	require.True(t, b.has(`button[data-host="broker-4"]`) && b.has(`button[data-host="consumer-1"]`))
	require.Empty(t, b.Do(`mqsimPlay.overlaps().join('; ')`))
	b.accessible()
	b.click(`[data-size="partitions more"]`)
	require.True(t, b.inView(".room footer"), "the explanation and the close-up need no scrolling")
}
