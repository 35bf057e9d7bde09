package play

import (
	"fmt"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// These parts of TestPage and TestPageOfTheFolder look terms up, and read the endings of tasks.

// tapTerm clicks a term with the pointer, so it fails if anything covers that.
func (b *tab) tapTerm(within, term string) {
	b.t.Helper()
	selector := fmt.Sprintf(`%s .term[data-term^=%q]`, within, term)
	b.await(selector)
	require.NoError(b.t, chromedp.Do(b.Ctx, chromedp.Click(selector)))
}

// lookUpTerms plays the first task, and looks its terms up by keyboard, and in Chinese on a phone. Then it takes the first lesson.
func (b *tab) lookUpTerms() {
	t := b.t
	b.Do(`mqsimPlay.go('')`)
	for range 2 {
		b.skipAhead()
		b.click(suggestion)
	}
	b.skipAhead()

	const fencing = `#free-events .term[data-term="fencing"]`
	b.await(fencing)
	b.Do(fmt.Sprintf(`document.querySelector(%q).focus()`, fencing))
	b.press(" ")
	require.Contains(t, b.Do(`document.activeElement.textContent`), "Shutting out a server")
	require.Equal(t, "false", b.Do(inFreeView(`view.playing`)), "the space bar was the term's")
	b.accessible()
	b.press(kb.Tab)
	b.press(kb.Enter)
	require.Contains(t, b.texts("#menu .meaning"), "A producer or a consumer.", "a line leads on to its own terms")
	b.press(kb.Escape)
	require.Equal(t, "fences", b.Do(`document.activeElement.textContent`))
	require.Equal(t, "consumer | leader | orders-0", b.texts("#free-head .term"), "broker-2 is a name, and no term")

	b.resize(390, 844)
	b.click("#language")
	require.Equal(t, "true", b.Do(`document.querySelector('#free-stage').offsetTop < innerHeight / 2`), "the answer does not push the picture down")
	b.tapTerm("#free-answer", "in-sync replicas")
	require.Contains(t, b.texts("#menu p"), "同步副本集合 · in-sync replicas (ISR) | 跟得上 leader 的副本")
	require.Equal(t, "true", b.Do(`(r => r.top >= 0 && r.bottom <= innerHeight && r.right <= innerWidth)(menu.getBoundingClientRect())`))
	b.click("#target-broker-2")
	b.tapTerm("#menu", "high watermark")
	require.Contains(t, b.texts("#menu .meaning"), "消费者只能读到这里")
	b.click("#menu button")
	b.click("#language")
	b.resize(1366, 768)

	b.click("#free-answer button:last-child")
	b.await(".in-lesson")
	require.Contains(t, b.texts("#name"), "Lesson 1:")
	b.Do(`mqsimPlay.seek(Infinity)`)
	b.tapTerm(".summary .interview", "long polling")
	require.Contains(t, b.texts("#menu .meaning"), "holds a request")
	b.press(kb.Escape)
}

// readEndings follows the suggestions of some tasks, and reads what the last one leads to.
func (b *tab) readEndings() {
	t := b.t
	follow := func(task string, clicks int) string {
		b.Do(`mqsimPlay.go('')`)
		b.click("#small-" + task)
		for range clicks {
			b.skipAhead()
			b.click(suggestion)
		}
		b.skipAhead()
		return b.texts("#free-head")
	}

	require.Equal(t, "Duplicated: the consumers process message A more than once.", follow("kafka-group", 1))
	require.Regexp(t, `^Send failed: .* No acknowledged message is lost\. broker-a has no master`, follow("rocketmq-master", 1))
	require.Regexp(t, `^No acknowledged message is lost\. .*message B\. n\d is the leader`, follow("rabbitmq-split", 5))
	require.Regexp(t, `^No acknowledged message is lost: none was acknowledged\.`, follow("rocketmq-disk", 2))
	require.Contains(t, b.texts("#free-detail"), "broker-a-0 went down before it could acknowledge messages A, B.")

	require.Equal(t, "Nothing is lost: the consumer has processed A, B and C. broker-3 is the leader of orders-0.", follow("kafka-isr", 2))
	require.Empty(t, b.texts("#free-detail"), "broker-2 is still cut off, so the cluster cannot have recovered")
	b.click(suggestion)
	b.skipAhead()
	require.Regexp(t, `\| [\d.]+ s \|`, b.texts("#free-comparison td"), "the producer was idle for most of the failover")

	follow("kafka-controller", 3)
	b.click("#language")
	require.Contains(t, b.texts("#free-stage .host"), "已隔离")
	require.NotRegexp(t, `metadata|fenced|active`, b.texts("#free-stage .host"))
	b.click("#language")
}
