package deployment

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/models"
)

// UsesBroker notes that a client's setting shows the use of a product. An address counts more than any other setting.
func (d *Deployment) UsesBroker(model string, it source.Item) {
	if _, known := d.Uses[model]; !known || IsAddressList(it) {
		d.Uses[model] = it
	}
}

// IsAddressList says that a client's setting lists the servers to which it connects.
func IsAddressList(it source.Item) bool {
	return slices.ContainsFunc([]string{"bootstrapservers", "bootstrap.servers", ".addresses", ".nameserver", ".brokers"},
		func(ending string) bool { return strings.HasSuffix(it.Name, ending) })
}

// Topic is one of Kafka's, as far as a file describes it.
type Topic struct {
	Name, Cluster string
	Server        string       // the host on which a command creates it
	ZooKeeperAt   source.Place // of that command, if it has --zookeeper and its version may be 3.0 or later
	Partitions    int
	Copies        int
	CopiesAt      source.Place // if that is not at
	Assignment    [][]int      // by partition
	Items         source.Items
	At            source.Place

	Managed   bool         // it is deleted with its resource
	Addresses []Volume     // of the resources that create it
	Resource  bool         // of Terraform
	ClusterAt source.Place // of the resource that it names as its cluster
}

// Dynamic are settings that were given to running brokers: to one, or with no id to all.
type Dynamic struct {
	ID    string
	Items source.Items
	At    source.Place
}

// UnresolvedName reports whether the files leave a name, or a part of it, open. Two such names may differ although they
// are spelt alike.
func UnresolvedName(name string) bool { return name == "" || source.Unset(source.Revealed(name)) }

// Topic returns the topic of that name, and adds it if there is none. An unknown name always adds one.
func (d *Deployment) Topic(name, cluster string, at source.Place) *Topic {
	if t := d.TopicIndex[[2]string{name, cluster}]; t != nil && !UnresolvedName(name) {
		return t
	}
	t := &Topic{Name: name, Cluster: cluster, At: at}
	if name == "" || source.Revealed(name) == source.UnknownValue {
		t.Name = "topic"
	}
	d.TopicIndex[[2]string{name, cluster}] = t
	d.Topics = append(d.Topics, t)
	return t
}

// Client names the producers or consumers of a product.
type Client struct {
	Model   string
	Section models.Section
}

// AddClient gives a setting to the producers, the consumers or both. Of both, only those that have it get it.
func (d *Deployment) AddClient(model, clients string, it source.Item) {
	for name, section := range map[string]models.Section{"producer": models.ProducerSection, "consumer": models.ConsumerSection} {
		if (clients == name || clients == "both") && product.Tables()[model].Knows(section, it.Name) {
			d.Clients[Client{model, section}] = append(d.Clients[Client{model, section}], it)
		}
	}
}
