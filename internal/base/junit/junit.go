// Package junit writes results of tests in JUnit's XML, as GitLab, Jenkins and GitHub actions read it.
package junit

import (
	"encoding/xml"
	"io"
	"strconv"
)

// Suites is a whole file.
type Suites struct {
	XMLName  xml.Name `xml:"testsuites"`
	Name     string   `xml:"name,attr,omitempty"`
	Tests    int      `xml:"tests,attr"`
	Failures int      `xml:"failures,attr"`
	Errors   int      `xml:"errors,attr"`
	Time     string   `xml:"time,attr,omitempty"` // seconds
	Suites   []Suite  `xml:"testsuite"`
	// Strict leaves out the properties, and what the schema of Jenkins' xUnit plugin does not allow.
	Strict bool `xml:"-"`
}

// Suite is a group of cases.
type Suite struct {
	Name       string      `xml:"name,attr"`
	Tests      int         `xml:"tests,attr"`
	Failures   int         `xml:"failures,attr"`
	Errors     int         `xml:"errors,attr"`
	Skipped    int         `xml:"skipped,attr"`
	Time       string      `xml:"time,attr,omitempty"`
	Properties *Properties `xml:"properties"`
	Cases      []Case      `xml:"testcase"`
	Output     string      `xml:"system-out,omitempty"`
}

// Properties are those of a suite.
type Properties struct {
	List []Property `xml:"property"`
}

// Property is something that a suite wants to be known.
type Property struct {
	Name  string `xml:"name,attr"`
	Value string `xml:"value,attr"`
}

// Case is one test; without a failure and an error it passed.
type Case struct {
	Class   string   `xml:"classname,attr"`
	Name    string   `xml:"name,attr"`
	File    string   `xml:"file,attr,omitempty"`
	Line    string   `xml:"line,attr,omitempty"`
	Time    string   `xml:"time,attr,omitempty"`
	Failure *Problem `xml:"failure"`
	Error   *Problem `xml:"error"`
	Skipped *Problem `xml:"skipped"`
	Output  string   `xml:"system-out,omitempty"`
}

// Problem is why a case did not pass. Text stands in its element, where every reader finds it.
type Problem struct {
	Message string `xml:"message,attr"`
	Type    string `xml:"type,attr,omitempty"`
	Text    string `xml:",chardata"`
}

// Write counts the cases, makes their names unique and writes the file.
func (s *Suites) Write(w io.Writer) error {
	if s.Strict {
		s.removeExtensions()
	}
	for i := range s.Suites {
		x := &s.Suites[i]
		x.numberNamesakes()
		x.count()
		s.Tests += x.Tests
		s.Failures += x.Failures
		s.Errors += x.Errors
	}
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	e := xml.NewEncoder(w)
	e.Indent("", "  ")
	if err := e.Encode(s); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

func (s *Suite) count() {
	s.Tests = len(s.Cases)
	for i := range s.Cases {
		if s.Cases[i].Failure != nil {
			s.Failures++
		}
		if s.Cases[i].Error != nil {
			s.Errors++
		}
		if s.Cases[i].Skipped != nil {
			s.Skipped++
		}
	}
}

// numberNamesakes numbers the cases that repeat a name, because GitLab drops them otherwise.
func (s *Suite) numberNamesakes() {
	used := map[[2]string]int{}
	for i := range s.Cases {
		c := &s.Cases[i]
		id := [2]string{c.Class, c.Name}
		used[id]++
		if used[id] > 1 {
			c.Name += " (" + strconv.Itoa(used[id]) + ")"
		}
	}
}

func (s *Suites) removeExtensions() {
	s.Time = ""
	for i := range s.Suites {
		suite := &s.Suites[i]
		if suite.Properties != nil {
			suite.Properties.List = nil
		}
		for k := range suite.Cases {
			suite.Cases[k].File, suite.Cases[k].Line = "", ""
		}
	}
}
