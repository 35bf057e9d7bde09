package product

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// PlatformVersion returns the version of Kafka in a release of Confluent Platform.
func PlatformVersion(number string, at source.Place) Version {
	return Version{Written: number, Number: OfPlatform(number), At: at, Why: i18n.Raw("Confluent Platform " + number)}
}

// Download matches the name of a broker's archive or package, and captures its version.
var Download = lazyregexp.New(`(?:kafka_2\.\d+|rocketmq(?:-all|-broker)?|rabbitmq-server(?:-generic-unix)?)[-_=](\d+\.\d+\.\d+)`)

// PlatformDownload is Download for Confluent Platform.
var PlatformDownload = lazyregexp.New(`(?:confluent-(?:oss-|community-)?|packages\.confluent\.io/\w+/)([3-9]\.\d+)[./ ]`)

// Version is what a file says about the version of a machine.
type Version struct {
	Written string // the image or version as the file has it
	Image   string // written, if that is an image
	Number  string // 3.9.0, or "" if the file names none
	Latest  bool   // the image is the newest one
	Newest  string // with latest, the last version of an image that is no longer published
	AtMost  string // the last version that the API of a resource or an abandoned image can have
	Stamp   bool   // it is that of the server that once exported a file
	At      source.Place
	From    source.Origin // if the file does not name number itself
	Why     result.Text   // how number follows from the file
}

// ImageVersion returns the broker's version in an image.
func ImageVersion(model string, image *source.Tree) Version {
	v := Version{Written: image.Str(), Image: image.Str(), At: image.Place()}
	name, tag := source.SplitImage(v.Written)
	v.Of(model, name, tag)
	if p := PresetFor("abandoned", name); p != nil && p.Model == model {
		v.AtMost = p.Version
	}
	return v
}

// PlainVersion reads a version number.
func PlainVersion(model string, t *source.Tree) Version {
	v := Version{Written: t.Str(), At: t.Place()}
	v.Of(model, "", v.Written)
	return v
}

var leadingVersion = lazyregexp.New(`^v?(\d+(?:\.\d+)*)`)

// ScalaVersion matches a tag such as 2.13-2.8.1, and captures the version of Kafka.
var ScalaVersion = lazyregexp.New(`^2\.1[0-3]-(\d.*)`)

var kafkaInside = lazyregexp.New(`kafka-(\d+(?:\.\d+)+)`)

// AnyVersion matches a version number anywhere in a text.
var AnyVersion = lazyregexp.New(`(\d+\.\d+(?:\.\d+)?)`)

// Of reads the tag of an image.
func (v *Version) Of(model, name, tag string) {
	v.takeNumber(model, tag)
	p := cmp.Or(PresetFor("image", name), &Preset{})
	switch {
	case p.Tags[tag] != "":
		v.Number, v.From, v.Why = p.Tags[tag], source.Assumed, i18n.Textf("assumed: the version that %s contains", p.Name+":"+tag)
	case p.Name != "" && !source.Unset(tag) && !strings.ContainsAny(tag, "0123456789"):
		v.Number, v.Latest, v.Newest = p.Version, true, p.Newest
		if p.Version != "" {
			v.From, v.Why = source.FromImage, i18n.Textf("the last release of %s", p.Name)
		}
		if p.Version != "" && tag != "" && tag != "latest" { // such a tag may have been left behind
			v.From, v.Why = source.Assumed, i18n.T("assumed; use --version to change it")
		}
	case p.Releases != "":
		v.From, v.Why = source.Assumed, i18n.Textf("assumed: the version that %s contains", p.Name+":"+v.Number)
		v.Number = p.Release(v.Number)
	case model == "kafka" && (strings.Contains(name+" "+p.Name, "confluent") || strings.Contains("/"+name, "/cp-")):
		v.Number = OfPlatform(v.Number)
	case strings.Contains(name, "strimzi") && !kafkaInside.MatchString(tag):
		v.Number = ""
	case name != "" && p.Name == "" && !Released[model].MatchString(v.Number+"."): // the image has its own numbers
		v.Number = ""
	}
	if oldest := Tables()[model].Versions[0].Name; models.CompareVersions(v.Number, oldest[:1]) < 0 {
		v.Number = ""
	}
}

// takeNumber takes the version number that a tag contains, if any.
func (v *Version) takeNumber(model, tag string) {
	number := ""
	switch m := kafkaInside.FindStringSubmatch(tag); {
	case m != nil: // strimzi/kafka:0.45.0-kafka-3.9.0
		number = m[1]
	case ScalaVersion.MatchString(tag): // wurstmeister/kafka:2.13-2.8.1
		number = ScalaVersion.FindStringSubmatch(tag)[1]
	case model == "rocketmq": // broker-4.3.2
		number = tag
		if m := AnyVersion.FindString(tag); m != "" {
			number = m
		}
	default:
		number = tag
	}
	if m := leadingVersion.FindStringSubmatch(number); m != nil {
		v.Number = m[1]
	}
}

// Released matches the version numbers that are likely to be the broker's in the tag of an unknown image.
var Released = map[string]*lazyregexp.Regexp{
	"kafka":    lazyregexp.New(`^(0\.(8|9|10|11)\.\d|2\.[0-8]\.|[34]\.\d\.)`),
	"rabbitmq": lazyregexp.New(`^[34]\.`),
	"rocketmq": lazyregexp.New(`^[45]\.\d\.`),
}

// OfPlatform is the version of Kafka in a version of Confluent Platform.
func OfPlatform(number string) string {
	var major, minor int
	if n, _ := fmt.Sscanf(number, "%d.%d", &major, &minor); n < 2 {
		return ""
	}
	switch {
	case major >= 7:
		return fmt.Sprintf("%d.%d", major-4, minor)
	case major == 6:
		return fmt.Sprintf("2.%d", minor+6)
	case major == 5:
		return fmt.Sprintf("2.%d", minor)
	case major == 4:
		return fmt.Sprintf("1.%d", minor)
	case major == 3 && minor < 3:
		return fmt.Sprintf("0.10.%d", minor)
	case major == 3:
		return "0.11.0"
	}
	return ""
}
