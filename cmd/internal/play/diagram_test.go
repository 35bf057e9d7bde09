package play

import (
	"fmt"
	"strconv"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study"
)

// These parts of TestPage check that the diagram alone shows the lesson of a scenario, in both languages.

// seen is the text of the elements that match a selector.
type seen struct{ selector, en, zh string }

// expect checks the page at a time: in English on a laptop, then in Chinese on a phone for the given cluster. The
// selectors apply within that cluster. An empty Chinese text is the same as the English one.
func (b *tab) expect(at float64, system string, all ...seen) {
	b.t.Helper()
	room := fmt.Sprintf(`.room[data-system="%s"]`, system)
	for _, zh := range []bool{false, true} {
		b.Do(fmt.Sprintf(`mqsimPlay.seek(%v)`, at))
		b.Do(fmt.Sprintf(`document.querySelector('#tabs').children[[...document.querySelectorAll('.room')].indexOf(document.querySelector('%s'))].click()`, room))
		for _, s := range all {
			want := s.en
			if zh && s.zh != "" {
				want = s.zh
			}
			require.Equal(b.t, want, b.texts(room+" "+s.selector), "%s at %v s: %s", system, at, s.selector)
		}
		require.Empty(b.t, b.Do(`mqsimPlay.overlaps().join('; ')`), "%s at %v s", system, at)
		if zh {
			b.resize(1366, 768)
		} else {
			b.resize(390, 844)
		}
		b.click("#language")
	}
}

// has reports whether an element matches a selector.
func (b *tab) has(selector string) bool {
	b.t.Helper()
	return b.Do(fmt.Sprintf(`!!document.querySelector(%q)`, selector)) == "true"
}

// figure returns a count of a system's result, such as metrics.lost, as the report writes it.
func (b *tab) figure(system, name string) string {
	b.t.Helper()
	n, err := strconv.Atoi(b.Do(fmt.Sprintf(`mqsimPlay.results().results.find(r => r.system === %q).%s`, system, name)))
	require.NoError(b.t, err)
	require.Positive(b.t, n, "%s of %s", name, system)
	return i18n.Number(n)
}

// throughput compares a plain queue with a mirrored one, whose master's link is full.
func (b *tab) throughput() {
	t := b.t
	b.Do(`mqsimPlay.open('mirror-cost', {systems: ['plain', 'mirrored-3'], edits: [{set: {key: 'seed', value: 1}}]})`)
	b.expect(5, "mirrored-3", seen{`.saturated[data-of="n1"]`, "outbound link saturated", "已饱和：出口带宽"})
	require.Regexp(t, `^bottleneck: outbound link of n1, \d+% busy$`, b.texts(`[data-system="mirrored-3"] .limit:not(.idle)`))
	var plain, mirrored float64
	_, err := fmt.Sscanf(b.texts(".acked"), "acknowledged %f/s | acknowledged %f/s", &plain, &mirrored)
	require.NoError(t, err)
	for i, rate := range []float64{plain, mirrored} {
		reported, err := strconv.ParseFloat(b.Do(fmt.Sprintf(`mqsimPlay.results().results[%d].phases.steady.throughput`, i)), 64)
		require.NoError(t, err)
		require.InEpsilon(t, reported, rate, 0.15)
	}
}

// retention sees the segments of a log, and then the oldest ones gone.
func (b *tab) retention() {
	b.Do(`mqsimPlay.open('sparse-index')`)
	b.Do(`mqsimPlay.seek(15)`)
	require.True(b.t, b.has(".scene .segments"))
	require.False(b.t, b.has(".scene .deleted"))
	b.Do(`mqsimPlay.seek(Infinity)`)
	require.True(b.t, b.has(".scene .deleted"))
}

func (b *tab) moreConsumers() {
	b.Do(`mqsimPlay.open('more-consumers', {edits: [{set: {key: 'duration', value: '16s'}}]})`)
	b.expect(10, "kafka-6-consumers",
		seen{".detail", "t0-0 | t0-1 | t0-2 | t0-3 | idle | idle", "t0-0 | t0-1 | t0-2 | t0-3 | 空闲 | 空闲"},
		seen{".coordinators b, .room[data-system=kafka-6-consumers] .coordinator", "KRaft | controller-1 | controller-2 | controller-3 active", ""},
		seen{`.role.t-lead[data-of="broker-2"][data-stream="t0-1"]`, "leader", ""})
	require.True(b.t, b.has(`[data-system="kafka-6-consumers"] .wire[data-client="consumer-1"][data-of="broker-2"][data-stream="t0-1"]`))
	require.False(b.t, b.has(`.wire[data-client="consumer-4"]`))
	require.Equal(b.t, "4,0", b.Do(`(() => {
		const ends = [...document.querySelectorAll('[data-system="kafka-6-consumers"] .wire[data-stream]')]
			.map(w => [w.getPointAtLength(0).y, w.getPointAtLength(w.getTotalLength()).y]);
		return [ends.length, ends.filter(a => ends.some(b => (a[0] - b[0]) * (a[1] - b[1]) < 0)).length];
	})()`), "four lines, of which none crosses another")
	require.Equal(b.t, "t0-0, t0-1 | t0-2, t0-3", b.texts(`[data-system="kafka-2-consumers"] .detail`))
}

func (b *tab) primaryCrash() {
	t := b.t
	b.Do(`mqsimPlay.open('primary-crash', {edits: [{set: {key: 'workload.producerRate', value: 50}}]})`)
	require.Equal(t, "Kafka | RocketMQ | RabbitMQ classic", b.texts(".room h2"))

	// The guided mode stops at the fault.
	b.Do(`(mqsimPlay.seek(mqsimPlay.beats()[0] - 0.2), document.querySelector('#play').click())`)
	b.await("#onward:enabled")
	require.Equal(t, "In each cluster, the leader is killed.", b.texts("#headline"))

	// In slow motion a frame can end less than a microsecond before the event.
	b.Do(`(mqsimPlay.seek(mqsimPlay.beats()[0] - 1e-7), document.querySelector('#play').click())`)
	b.await("#onward:enabled")
	require.Equal(t, "In each cluster, the leader is killed.", b.texts("#headline"))

	b.expect(20, "kafka",
		seen{"header .st", "writes stalled", "写入阻塞"},
		seen{".role", "down (was leader) | follower | follower", "宕机（此前：leader） | follower | follower"},
		seen{".coordinators b", "ZooKeeper", ""})
	require.Regexp(t, `^session of broker-1 expires in \d\.\d s$`, b.texts(`[data-system="kafka"] .session`))
	require.Contains(t, b.texts(`[data-system="rabbitmq-classic"] .system`), "RabbitMQ 3.10")
	b.expect(30, "rabbitmq-classic", seen{"header .st", "losing messages", "正在丢失消息"})
	require.Equal(t, "writes failing", b.texts(`[data-system="rocketmq"] header .st`))
	require.Equal(t, "ISR [2,3]", b.texts(`[data-system="kafka"] .isr[data-of="broker-2"]`))
	b.accessible()
	early := b.texts(".c-lost")

	// On a phone, the cluster that the headline names is in view.
	b.resize(390, 844)
	require.Empty(t, b.Do(`mqsimPlay.beats().filter(t => { mqsimPlay.seek(t); const named = [...document.querySelectorAll('.room.on')];
		return named.length && !named.some(r => r.checkVisibility()); }).join()`))
	b.resize(1366, 768)

	b.Do(`mqsimPlay.seek(Infinity)`)
	lost := b.figure("rabbitmq-classic", "metrics.lost") + " messages lost"
	require.Equal(t, lost, b.texts(".c-lost"))
	require.NotEqual(t, early, lost, "the counter runs")
	require.Equal(t, lost, b.texts("#track .band.lost"))
	require.Equal(t, b.figure("rocketmq", "metrics.failed_sends")+" failed sends", b.texts(`[data-system="rocketmq"] .c-failed`))
	require.True(t, b.has("#next-scenario"))
	b.await("#fix")
	require.Contains(t, b.texts("#fix"), "mandatory=true")
	b.click("#fix")
	b.Do(`mqsimPlay.seek(Infinity)`)
	require.Equal(t, "no message lost", b.texts(`[data-system="rabbitmq-classic"] .c-safe`))
	require.Contains(t, b.texts("#changes .diff"), "→ 0")

	// Outages remain. A setting is offered before a migration.
	b.await("#fix")
	require.Contains(t, b.texts("#fix"), "Fix RocketMQ: ")
	b.click("#fix")
	b.Do(`mqsimPlay.seek(Infinity)`)
	b.await("#fix")
	require.True(t, b.has("#plan-note a[href^='https://']"))
	require.Contains(t, b.texts("#fix"), "Migrate ")
}

func (b *tab) partitionStrategies() {
	t := b.t
	b.Do(`mqsimPlay.open('partition-strategies')`)
	b.expect(31, "rabbitmq-autoheal",
		seen{"header .st", "split brain", "脑裂"},
		seen{".role", "old master | mirror | new master", "旧 master | 镜像 | 新 master"})
	require.True(t, b.has(`[data-system="rabbitmq-autoheal"] .scene .h-lost`), "the tail that will be discarded")
	require.True(t, b.has(`[data-system="rabbitmq-default"] .fork.old`) && b.has(`[data-system="rabbitmq-default"] .fork.new`))
	b.Do(`mqsimPlay.seek(34.9)`) // the minority has first tried to reach both other nodes
	require.Equal(t, "paused | mirror | master", b.texts(`[data-system="rabbitmq-pause-minority"] .role`))
	require.False(t, b.has(`[data-system="rabbitmq-pause-minority"] :is(.fork, .st.split, .c-lost)`))
	n := b.figure("rabbitmq-autoheal", "metrics.lost")
	b.expect(37, "rabbitmq-autoheal", seen{".c-lost", n + " messages lost", "丢失 " + n + " 条消息"})
	require.Contains(t, b.texts(`[data-system="rabbitmq-autoheal"] text.lost[data-of="n1"]`), n)
	require.True(t, b.has(`[data-system="rabbitmq-autoheal"] .removed`))

	require.Regexp(t, `sends message A to n1.*n1 acknowledges.*n1 no longer has message A.*but lost`, b.closeUp("rabbitmq-autoheal"))
	b.Do(`document.querySelector('#dialog').close()`)
}

func (b *tab) acksLadder() {
	t := b.t
	b.Do(`mqsimPlay.open('acks-ladder', {systems: ['kafka-acks1', 'kafka-acks-all']})`)
	_, prediction := study.PredictionFor("acks-ladder")
	require.Equal(t, prediction.Text.En, b.texts("#headline"))
	require.False(t, b.has("#track .h-lost, #track .band"), "the time axis does not give the answer away")
	n := b.figure("kafka-acks1", "metrics.lost")
	b.expect(10, "kafka-acks1",
		seen{".c-lost", n + " messages lost", "丢失 " + n + " 条消息"},
		seen{`text.lost[data-of="broker-1"]`, "holds " + n + " that will be lost", "其中 " + n + " 条将会丢失"})
	require.False(t, b.has(".c-safe, .c-kept"), "the load has not ended")
	b.Do(`mqsimPlay.seek(33)`) // broker-1 is back, after the end of the load at 20 s
	require.Equal(t, "no message lost", b.texts(`[data-system="kafka-acks-all"] .c-kept`), "not green: broker-1 exits as it restarts")
	require.True(t, b.has(`[data-system="kafka-acks1"] .removed:not(.plain)`), "broker-1 truncates its log")

	// A request is shown when it arrives, and the acknowledgement may still be on the 2 ms link when its sender is killed.
	story := b.closeUp("kafka-acks1")
	require.Regexp(t, `sends message A.*broker-1 appends.*broker-1 acknowledges.*is now the leader.*broker-1 no longer has.*but lost`, story)
	require.Regexp(t, `broker-1 appends.*is killed.*is now the leader`, story)
	require.True(t, b.has(".closeup .sent .is-lost"))
	require.Empty(t, b.Do(`mqsimPlay.overlaps().join('; ')`))
	b.accessible()
	b.Do(`document.querySelector('#dialog').close()`)

	b.resize(390, 844)
	b.Do(`mqsimPlay.seek(Infinity)`)
	require.Contains(t, b.texts("#headline"), prediction.Choices[prediction.Right].En)
	b.await("#fix")
	require.True(t, b.inView(".room:not(.aside) .stage"), "the end leaves a phone room for the brokers")
	b.resize(1366, 768)
}

func (b *tab) isrShrink() {
	t := b.t
	b.Do(`mqsimPlay.open('isr-shrink')`)
	b.expect(35, "kafka-lag-10s",
		seen{`.isr[data-of="broker-1"]`, "ISR [1,3]", ""},
		seen{".isr.out", "not in ISR", "不在 ISR 中"},
		seen{`.wrong[data-of="broker-2"]`, "cut off from broker-1", "与 broker-1 断开"},
		seen{"header .st", "accepting writes", "写入正常"})
	require.Equal(t, "ISR [1,2,3]", b.texts(`[data-system="kafka-lag-30s"] .isr[data-of="broker-1"]`))
	require.Equal(t, "writes stalled", b.texts(`[data-system="kafka-lag-30s"] header .st`))

	b.Do(`mqsimPlay.seek(Infinity)`)
	require.Contains(t, b.closeUp("kafka-lag-10s"), "waits while writes are down", "no message was harmed, so it opens on the outage")
	b.Do(`document.querySelector('#dialog').close()`)

	// With acks=all, the acknowledgement follows the high watermark, which follows the last replica.
	b.Do(`mqsimPlay.seek(2)`)
	require.Regexp(t, `sends message A.*replicates message A.*replicates message A.*high watermark.*acknowledges message A`, b.closeUp("kafka-lag-30s"))
	require.Regexp(t, `^high watermark [\d,]+ \| committed offset [\d,]+$`, b.texts(".closeup .marker"))
	b.Do(`(form => { form.elements[0].value = 'p7-1'; form.requestSubmit(); })(document.querySelector('.closeup form'))`)
	b.Do(`(async () => { while (!/producers/.test(document.querySelector('.closeup').textContent)) await new Promise(r => setTimeout(r, 20)); })()`)
	b.Do(`document.querySelector('#dialog').close()`)
}
