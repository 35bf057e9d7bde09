// Package deployment describes a deployment as plain data, whatever its format: servers, containers, networks, topics and
// queues. Readers fill in a Deployment; the checks and the step that builds clusters read it.
package deployment

import "github.com/mqsim/mqsim/cmd/internal/importer/source"

// Deployment is what the files say, in the products' own words.
type Deployment struct {
	Machines    []*Machine
	Pods        []Pods
	Missing     []Missing
	Copied      []Missing           // files in an image that a server does not use
	Loaded      map[string]bool     // the files that any server uses
	Substitutes map[string][]string // by file, the missing ones for which it was read
	Faults      []Fault

	Topics      []*Topic
	TopicIndex  map[[2]string]*Topic  // by name and cluster
	State       []Fact                // of partitions
	Dynamic     []Dynamic             // settings of running brokers
	Definitions Definitions           // RabbitMQ's definitions
	Defined     map[source.Place]bool // of definitions that were read
	Clients     map[Client]source.Items
	Uses        map[string]source.Item // by product, a setting of its clients

	Joined       bool           // a command outside of the nodes runs rabbitmqctl join_cluster
	RemoteJoins  []Link         // the nodes that such commands name
	Grown        bool           // a command adds members to quorum queues
	ToolCalls    []source.Place // of the commands that were read and can change topics, queues or policies
	NamedScripts []source.File  // those that are mounted into a server, or run on machines without one
	Writers      []string       // the scripts whose output was read for a mounted file

	Releases        int                             // of Helm that were read
	Rendered        map[string]*source.Tree         // the values of each template of a chart, by its file
	ChartValues     map[string][]*source.Tree       // those of the releases of known charts, by product
	Blocks          map[source.Place][]source.Place // those of Terraform that deploy a server, by its place
	StrimziReleases []string                        // the versions of the operator that the files install
}

// CountParts returns the number of machines, topics, queues and policies, by which a reader can tell whether something has added any.
func (d *Deployment) CountParts() int {
	return len(d.Machines) + len(d.Topics) + len(d.Definitions.Queues) + len(d.Definitions.Policies)
}

// New returns an empty deployment.
func New() *Deployment {
	return &Deployment{
		Loaded:      map[string]bool{},
		Substitutes: map[string][]string{},
		TopicIndex:  map[[2]string]*Topic{},
		Defined:     map[source.Place]bool{},
		Clients:     map[Client]source.Items{},
		Uses:        map[string]source.Item{},
		ChartValues: map[string][]*source.Tree{},
		Blocks:      map[source.Place][]source.Place{},
		Rendered:    map[string]*source.Tree{},
	}
}
