package source

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/result"
)

// Item is one setting as a file has it.
type Item struct {
	Name, Value string
	At          Place
	As          string      // how the file spells the name, if it is no plain setting: KAFKA_CFG_LOG_DIRS
	Why         result.Text // if no file says it
	From        Origin      // with why
	Written     string      // the value as the file spells it, if that is another word
	Guessed     bool        // it is taken from the name of a variable of an image whose rules are not known
	Built       bool        // a variable that a Dockerfile sets
	Quoted      bool        // rabbitmq.conf has the value in double quotation marks, which the node does not remove
	InConf      bool        // a line of rabbitmq.conf
}

// Spelling returns the name as the file spells it.
func (it Item) Spelling() string { return cmp.Or(it.As, it.Name) }

// Items are settings in order of appearance. As the brokers read them, the last one of a name counts.
type Items []Item

// Find returns the last item of a name, or nil.
func (list Items) Find(name string) *Item {
	for i := len(list) - 1; i >= 0; i-- {
		if list[i].Name == name {
			return &list[i]
		}
	}
	return nil
}

// Get is the trimmed value of a name, "" without one.
func (list Items) Get(name string) string {
	if it := list.Find(name); it != nil {
		return strings.TrimSpace(it.Value)
	}
	return ""
}

// Has says that there is an item of a name.
func (list Items) Has(name string) bool { return list.Find(name) != nil }

// Without returns the settings that do not have a name.
func (list Items) Without(name string) Items {
	return slices.DeleteFunc(slices.Clone(list), func(it Item) bool { return it.Name == name })
}

// Where returns the place of an item, or def if the item is nil.
func (it *Item) Where(def Place) Place {
	if it == nil {
		return def
	}
	return it.At
}

// Origin says where a value comes from.
type Origin = auditrecord.Origin

// The origins of a value.
const (
	FromFile     Origin = "file"     // a file sets it
	FromFlag     Origin = "flag"     // --nodes or --version sets it
	FromImage    Origin = "image"    // the container image's default
	FromChart    Origin = "chart"    // the default of a Helm chart or an Ansible role
	FromOperator Origin = "operator" // the default of a Kubernetes operator or a managed service
	FromBroker   Origin = "broker"   // the default of the broker or of its client library
	Assumed      Origin = "assumed"  // nothing says it
)
