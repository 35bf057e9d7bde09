package faults

// Kind declares what an action does to the world. Code that treats several actions alike asks for the property that they
// share, and keeps no list of their names.
type Kind struct {
	// EndsProcess means that its target does not run at all until the fault ends, and then boots.
	EndsProcess bool
	// Crashes means that the process ends without a shutdown, so it hands nothing over and leaves its sessions open.
	Crashes bool
	// CutsPower means that the whole machine is off, and that its operating system boots again.
	CutsPower bool
	// WipesDisk means that the machine returns with an empty disk.
	WipesDisk bool
	// SlowsDisk means that the disk's operations take longer, but do not fail.
	SlowsDisk bool
	// ShiftsClock means that the host's wall clock is wrong.
	ShiftsClock bool
	// DisablesServer means that it can take a server out of service, so a random schedule counts it against the majority.
	DisablesServer bool
	// Latent means that it acts only if a program later does something particular, such as reading a file or the clock.
	Latent bool
	// Once means that it happens in an instant, and that nothing undoes it.
	Once bool
	// MayMiss means that a random schedule may aim it at a process or a file that is absent at that moment.
	MayMiss bool
}

// kinds has a row for each action of the scenario language.
var kinds = map[string]Kind{
	"kill":         {EndsProcess: true, Crashes: true, DisablesServer: true, MayMiss: true},
	"stop":         {EndsProcess: true, DisablesServer: true, MayMiss: true},
	"pause":        {DisablesServer: true},
	"power-loss":   {EndsProcess: true, Crashes: true, CutsPower: true, DisablesServer: true},
	"wipe":         {EndsProcess: true, Crashes: true, CutsPower: true, WipesDisk: true, DisablesServer: true},
	"partition":    {DisablesServer: true},
	"delay":        {},
	"loss":         {},
	"bandwidth":    {Latent: true},
	"reset":        {},
	"disk-slow":    {SlowsDisk: true, Latent: true},
	"disk-stall":   {SlowsDisk: true, DisablesServer: true, Latent: true},
	"disk-error":   {DisablesServer: true, Latent: true},
	"disk-full":    {DisablesServer: true, Latent: true},
	"disk-lie":     {Latent: true},
	"disk-corrupt": {Once: true, MayMiss: true, Latent: true},
	"memory":       {Latent: true},
	"cpu":          {},
	"clock-jump":   {ShiftsClock: true, Latent: true},
	"clock-drift":  {ShiftsClock: true, Latent: true},
	"client-crash": {EndsProcess: true, Crashes: true},
}

// KindOf returns the properties of an action. Any other word has none. The operation stop shares its name with an action, so
// a caller that may hold an operation checks that first.
func KindOf(action string) Kind { return kinds[action] }
