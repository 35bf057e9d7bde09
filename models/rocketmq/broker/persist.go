package broker

import (
	"bytes"
	"encoding/json"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// Files below the store's directory (BrokerPathConfigHelper). They are not synced by anybody: a power
// loss may bring an older one back. A table that did not change is not written again.
const (
	fileTopics  = "config/topics.json"
	fileOffsets = "config/consumerOffset.json"
	fileDelays  = "config/delayOffset.json"
	fileGroups  = "config/subscriptionGroup.json"
)

// The tables as the broker writes them: what a field means is in TopicConfig.java,
// SubscriptionGroupConfig.java and the managers. Fields come in order of their names, as fastjson puts them.
type topicsFile struct {
	Version versionField          `json:"dataVersion"`
	Topics  map[string]topicField `json:"topicConfigTable"`
}

type versionField struct {
	Counter   int64 `json:"counter"`
	State     int64 `json:"stateVersion,omitempty"` // 5.x
	Timestamp int64 `json:"timestamp"`
}

type topicField struct {
	Order       bool   `json:"order"`
	Perm        uint8  `json:"perm"`
	ReadQueues  int32  `json:"readQueueNums"`
	FilterType  string `json:"topicFilterType"`
	Topic       string `json:"topicName"`
	SysFlag     int    `json:"topicSysFlag"`
	WriteQueues int32  `json:"writeQueueNums"`
}

type groupsFile struct {
	Version versionField          `json:"dataVersion"`
	Groups  map[string]groupField `json:"subscriptionGroupTable"`
}

type groupField struct {
	BrokerID    int64  `json:"brokerId"`
	Broadcast   bool   `json:"consumeBroadcastEnable"`
	Consume     bool   `json:"consumeEnable"`
	FromMin     bool   `json:"consumeFromMinEnable"`
	Group       string `json:"groupName"`
	Notify      bool   `json:"notifyConsumerIdsChangedEnable"`
	RetryMax    int32  `json:"retryMaxTimes"`
	RetryQueues int    `json:"retryQueueNums"`
	WhenSlow    int64  `json:"whichBrokerWhenConsumeSlowly"`
}

type offsetsFile struct {
	Version *versionField              `json:"dataVersion,omitempty"` // 5.x
	Offsets map[string]map[int32]int64 `json:"offsetTable"`           // "topic@group": queue: offset
}

type delaysFile struct {
	Version *versionField `json:"dataVersion,omitempty"`
	Offsets map[int]int64 `json:"offsetTable"` // level: offset
}

// loadConfigs reads the tables of the last incarnation. What is missing or broken is empty.
func (b *Broker) loadConfigs() {
	var t topicsFile
	if b.readFile(fileTopics, &t) {
		for _, name := range slices.Sorted(maps.Keys(t.Topics)) {
			f := t.Topics[name]
			b.topics.put(wire.TopicConfig{Topic: name, ReadQueues: f.ReadQueues, WriteQueues: f.WriteQueues, Perm: f.Perm, Order: f.Order})
		}
		b.topics.version = t.Version.value()
	}
	b.addTemplate()
	var g groupsFile
	if b.readFile(fileGroups, &g) {
		b.groups.names, b.groups.version = slices.Sorted(maps.Keys(g.Groups)), g.Version.value()
	}
	if b.cfg.OffsetSteps > 0 {
		b.offsets.version.Timestamp, b.delays.version.Timestamp = b.p.Wall(), b.p.Wall()
	}
	var o offsetsFile
	if b.readFile(fileOffsets, &o) {
		if o.Version != nil {
			b.offsets.version = o.Version.value()
		}
		for key, qs := range o.Offsets { //mqsim:unordered into an ordered list
			topic, group, _ := strings.Cut(key, "@")
			for id, v := range qs { //mqsim:unordered into the same
				b.offsets.put(group, wire.Queue{Topic: topic, ID: id}, v)
			}
		}
		b.offsets.dirty = false
	}
	var d delaysFile
	if b.readFile(fileDelays, &d) {
		if d.Version != nil {
			b.delays.version = d.Version.value()
		}
		b.delays.offsets = make([]int64, len(b.cfg.DelayLevels))
		for i := range b.delays.offsets {
			b.delays.offsets[i] = d.Offsets[i+1]
		}
	}
}

func (b *Broker) persistAll() {
	b.persistTopics()
	b.persistGroups()
	b.persistOffsets()
	b.persistDelays()
}

func (b *Broker) persistTopics() {
	if b.topics.dirty {
		b.topics.dirty = false
		b.writeTable(fileTopics, topicsFile{fieldOf(b.topics.version), map[string]topicField{}}, b.topics.names, func(name string) any {
			t := b.topics.get(name).cfg
			return topicField{t.Order, t.Perm, t.ReadQueues, "SINGLE_TAG", t.Topic, 0, t.WriteQueues}
		})
	}
}

func (b *Broker) persistGroups() {
	if b.groups.dirty {
		b.groups.dirty = false
		names := slices.Sorted(slices.Values(b.groups.names))
		b.writeTable(fileGroups, groupsFile{fieldOf(b.groups.version), map[string]groupField{}}, names, func(name string) any {
			return groupField{0, true, true, true, name, true, b.cfg.RetryMax, 1, 1}
		})
	}
}

func (b *Broker) persistOffsets() {
	if !b.offsets.dirty {
		return
	}
	b.offsets.dirty = false
	f := offsetsFile{Version: b.versionOf(b.offsets.version), Offsets: map[string]map[int32]int64{}}
	for i := range b.offsets.list {
		e := &b.offsets.list[i]
		key := e.Topic + "@" + e.Group
		qs := f.Offsets[key]
		if qs == nil {
			qs = map[int32]int64{}
			f.Offsets[key] = qs
		}
		qs[e.ID] = e.Offset
	}
	b.writeFile(fileOffsets, f)
}

func (b *Broker) persistDelays() {
	if !b.delays.dirty {
		return
	}
	b.delays.dirty = false
	b.writeDelays(b.delays.version, b.delays.offsets)
}

func (b *Broker) writeDelays(version wire.DataVersion, offsets []int64) {
	f := delaysFile{Version: b.versionOf(version), Offsets: map[int]int64{}}
	for i, v := range offsets {
		f.Offsets[i+1] = v
	}
	b.writeFile(fileDelays, f)
}

func (b *Broker) path(name string) string { return b.cfg.Store.Dir + "/" + name }

// writeFile replaces a file. Errors are logged and forgotten.
func (b *Broker) writeFile(name string, v any) { b.writeBytes(name, render(v)) }

// writeTable writes a file that ends with a table. The broker rewrites the whole file for each new entry, so entries are
// rendered once and kept. frame is the file with an empty table, names are sorted, and an entry holds its own name.
func (b *Broker) writeTable(file string, frame any, names []string, entry func(name string) any) {
	const begin, end, emptyEnd = "{\n\t\"\":{", "\n\t}\n}", "}\n}"
	data := render(frame)
	if len(names) == 0 {
		b.writeBytes(file, data)
		return
	}
	if b.rendered == nil {
		b.rendered = map[any][]byte{}
	}
	parts := make([][]byte, len(names))
	for i, name := range names {
		e := entry(name)
		parts[i] = b.rendered[e]
		if parts[i] == nil {
			one := render(map[string]map[string]any{"": {name: e}})
			parts[i] = one[len(begin) : len(one)-len(end)]
			b.rendered[e] = parts[i]
		}
	}
	parts[0] = slices.Concat(data[:len(data)-len(emptyEnd)], parts[0])
	parts[len(parts)-1] = slices.Concat(parts[len(parts)-1], []byte(end))
	b.writeBytes(file, bytes.Join(parts, []byte(",")))
}

// render returns a value as fastjson prints it.
func render(v any) []byte {
	data, err := json.Marshal(v)
	if err != nil {
		panic("rocketmq broker: " + err.Error())
	}
	return store.FastJSON(data)
}

func (b *Broker) writeBytes(name string, data []byte) {
	if err := store.WriteMeta(b.p.FS(0), b.path(name), data); err != nil {
		b.p.Probe("rocketmq-config-not-written")
	}
}

// AgeTables makes the tables of topics and groups durable, as they are on a broker that has had them for longer than the
// kernel keeps dirty pages.
func (b *Broker) AgeTables() {
	fs := b.p.Host.Disks[0].FS() // without a process nothing fails or takes time
	for _, name := range [...]string{fileTopics, fileGroups} {
		if f := fs.Open(b.path(name)); f != nil {
			_ = f.SyncNow()
		}
	}
	_ = fs.SyncDir(path.Dir(b.path(fileTopics)))
}

// readFile reads a table; an empty or broken file gives way to its .bak.
func (b *Broker) readFile(name string, v any) bool {
	return store.ReadMeta(b.p.FS(0), b.path(name), func(data []byte) bool { return json.Unmarshal(store.StandardJSON(data), v) == nil })
}

// versionOf is the version of a table that has one since 5.0.
func (b *Broker) versionOf(v wire.DataVersion) *versionField {
	if b.cfg.OffsetSteps == 0 {
		return nil
	}
	f := fieldOf(v)
	return &f
}

func (v *versionField) value() wire.DataVersion {
	return wire.DataVersion{Timestamp: v.Timestamp, Counter: v.Counter, State: v.State}
}

func fieldOf(v wire.DataVersion) versionField { return versionField{v.Counter, v.State, v.Timestamp} }
