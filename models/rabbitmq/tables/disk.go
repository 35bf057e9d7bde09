package tables

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Files of the tables: a log of commits, one JSON line each. Mnesia's own files (LATEST.LOG, *.DCD) are
// not modelled byte for byte; what matters is which records a node finds when it starts by itself, and
// which nodes it knew to be down.
const File = "mnesia/tables.log"

// Disk is what a node remembers across incarnations.
type Disk struct {
	Formed   bool
	Creation uint32
	Down     []bool // nodes that this one saw go down before itself (mnesia_recover's mnesia_down)
	Paused   bool   // the application has paused and not run since
	Blip     bool   // it runs in a database of its own because of a short interruption, or did when it stopped

	file *sim.File
}

// tableLine is one entry of the log.
type tableLine struct {
	Creation uint32 `json:",omitempty"`
	Formed   bool   `json:",omitempty"`
	Down     []bool `json:",omitempty"`
	All      bool   `json:",omitempty"` // begins anew
	Paused   bool   `json:",omitempty"`
	Blip     bool   `json:",omitempty"`
	Contents
}

const syncTables = 0xFFFF0000 // Sync argument of the table log

// Load reads what the last incarnation left. Records in the durable table whose node is not running
// are not routed until their queue has recovered; since 3.11 they are.
func (db *Database) Load(before uint32, nodes int) (creation uint32) {
	t := db
	t.compiled = map[string]*pattern{}
	t.Reset()
	t.Disk = Disk{Down: make([]bool, nodes)}
	fs := db.vm.P.FS(0)
	if f := fs.Open(File); f != nil {
		b := make([]byte, f.Size())
		if k, err := f.ReadAt(b, 0); err == nil || k > 0 {
			db.replay(b[:k])
		}
		t.Disk.file = f
		if k := len(b); k > 0 && b[k-1] != '\n' { // the next line is one of its own
			db.appendLine(db.vm.P.W.Arena.Put([]byte{'\n'}))
		}
	} else if f, err := fs.Create(File); err == nil {
		t.Disk.file = f
	}
	for _, name := range t.Order {
		if r := t.Records[name]; (t.rules.DropAndAck || !r.Durable) && !r.Args.Replicated() {
			r.Routed = false
		}
	}
	t.Disk.Creation = max(t.Disk.Creation, before) // epmd gives each life a creation of its own, whatever the disk has
	t.Disk.Creation++
	t.SawDown = slices.Clone(t.Disk.Down)
	db.saveLine(&tableLine{Creation: t.Disk.Creation, Formed: t.Disk.Formed, Down: t.Disk.Down})
	return t.Disk.Creation
}

// Begin makes this node's tables those of a database in which it runs alone. Only the durable table outlives a database, and that
// names no mirrors (rabbit_amqqueue:store_queue): a classic queue is down until the node of its master recovers it.
func (db *Database) Begin() {
	db.Running = []uint16{uint16(db.vm.Index)}
	for _, name := range db.Order {
		if old := db.Get(name); old.Durable && !old.Args.Replicated() {
			r := old.clone()
			r.Mirrors, r.Sync, r.Ring, r.Stopped = nil, nil, []wire.Pid{r.Master}, true
			db.change(r, &Commit{})
		}
	}
}

// replay begins at the last line that begins anew: a node that has been started often has many before it. A line that
// cannot be read was torn by a power loss.
func (db *Database) replay(b []byte) {
	t := db
	b = b[lastBeginning(b):]
	for len(b) > 0 {
		end := bytes.IndexByte(b, '\n')
		if end < 0 {
			return
		}
		var line tableLine
		err := json.Unmarshal(b[:end], &line)
		b = b[end+1:]
		if err != nil {
			continue
		}
		if line.All {
			t.Reset()
			t.Disk.Blip, t.Disk.Paused = false, false
		}
		t.Disk.Blip = t.Disk.Blip || line.Blip
		t.Disk.Paused = t.Disk.Paused || line.Paused
		if line.Creation > 0 {
			t.Disk.Creation = line.Creation
			t.Disk.Formed = line.Formed
			copy(t.Disk.Down, line.Down)
		}
		t.take(&line.Contents)
	}
}

// lastBeginning is where the last whole line stands that begins anew.
func lastBeginning(b []byte) int {
	for end := len(b); ; {
		i := bytes.LastIndex(b[:end], []byte(`,"All":true`))
		if i < 0 {
			return 0
		}
		from := bytes.LastIndexByte(b[:i], '\n') + 1
		if line, _, whole := bytes.Cut(b[from:], []byte{'\n'}); whole && json.Valid(line) {
			return from
		}
		end = from
	}
}

// ForgetOffline is forget_cluster_node --offline on a node that is not running: its tables on disk lose another node,
// and its next boot does not wait for that one (rabbit_mnesia:remove_node_offline_node).
func ForgetOffline(fs *sim.FS, nodes, gone int) error {
	f := fs.Open(File)
	if f == nil {
		return errors.New("the node has no tables")
	}
	defer f.Close()
	db := &Database{Disk: Disk{Down: make([]bool, nodes)}}
	db.Reset()
	b := make([]byte, f.Size())
	if _, err := f.ReadAt(b, 0); err != nil {
		return err
	}
	db.replay(b)
	d := &db.Disk
	d.Down[gone] = true
	line := tableLine{Creation: d.Creation, Formed: d.Formed, Down: d.Down}
	for _, name := range db.Order {
		r := db.Get(name).clone()
		if r.Args.Replicated() {
			continue
		}
		if r.Master.Node() == uint16(gone) {
			r.forget(uint16(gone), func(uint16) bool { return true })
		}
		line.Records = append(line.Records, r)
	}
	text, err := json.Marshal(&line)
	if err != nil {
		return err
	}
	if err := f.AppendBytes(append(text, '\n')); err != nil {
		return err
	}
	return f.SyncNow()
}

func (db *Database) saveLine(l *tableLine) { db.appendLine(db.encode(l)) }

func (db *Database) encode(l *tableLine) sim.Ref {
	b, err := json.Marshal(l)
	if err != nil {
		panic(err)
	}
	return db.vm.P.W.Arena.Put(append(b, '\n'))
}

func (db *Database) appendLine(text sim.Ref) {
	if f := db.Disk.file; f != nil && f.Append(text) == nil {
		f.Sync(syncTables)
	}
}

// saveCommit appends the durable part of a commit. What all nodes write is encoded once.
func (db *Database) saveCommit(c *Commit) {
	if db.Khepri != nil {
		return // its log has it
	}
	if c.text.Len > 0 {
		db.appendLine(c.text)
		return
	}
	line := tableLine{Contents: Contents{Policies: c.Policies, SetPol: c.SetPol, Unbound: c.Unbound, Dropped: c.Dropped}}
	line.Exchanges, line.Bindings = db.durables(c.Exchanges, c.Bindings)
	for _, r := range c.Records {
		if r.Durable || r.Deleted {
			line.Records = append(line.Records, r)
		}
	}
	switch {
	case len(line.Exchanges)+len(line.Bindings) > 0: // which of them are durable is the node's own view
		db.saveLine(&line)
	case len(line.Records) > 0 || line.SetPol || len(line.Unbound)+len(line.Dropped) > 0:
		c.text = db.encode(&line)
		db.appendLine(c.text)
	}
}

// SaveDowns notes who is down as far as this node knows.
func (db *Database) SaveDowns() {
	d := &db.Disk
	db.noteDowns()
	db.saveLine(&tableLine{Creation: db.vm.Creation, Formed: d.Formed, Down: d.Down})
}

// noteDowns brings the lists of absent nodes up to date with the members of the database.
func (db *Database) noteDowns() {
	for i := range db.Disk.Down {
		absent := i != db.vm.Index && !db.Runs(uint16(i))
		db.Disk.Down[i] = absent
		db.SawDown[i] = db.SawDown[i] && absent
	}
}

// SaveAll writes the tables anew.
func (db *Database) SaveAll() {
	line := tableLine{All: true, Creation: db.vm.Creation, Formed: true, Contents: Contents{Policies: db.Policies, SetPol: true}}
	line.Exchanges, line.Bindings = db.durables(db.Exchanges, db.Bindings)
	d := &db.Disk
	db.noteDowns()
	line.Down = d.Down
	if db.Khepri != nil {
		line = tableLine{Creation: db.vm.Creation, Formed: true, Down: d.Down}
		db.saveLine(&line)
		return
	}
	for _, name := range db.Order {
		if r := db.Get(name); r.Durable {
			line.Records = append(line.Records, r)
		}
	}
	db.saveLine(&line)
}

// NotePaused remembers, also for the next life of the VM, that the application has paused.
func (db *Database) NotePaused() {
	db.Disk.Paused = true
	db.saveLine(&tableLine{Paused: true})
}

// NoteBlip remembers that the node runs in a database of its own because of a short interruption.
func (db *Database) NoteBlip() {
	db.Disk.Blip = true
	db.saveLine(&tableLine{Blip: true})
}

// Clear empties the tables here and on disk (rabbit_mnesia:reset).
func (db *Database) Clear() {
	db.Reset()
	db.Disk.Formed = false
	db.saveLine(&tableLine{All: true, Creation: db.vm.Creation, Down: make([]bool, len(db.Disk.Down))})
}
