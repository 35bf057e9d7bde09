package product

import "strings"

// Style is how the files of a machine spell a setting, so that a cure can be told in their words.
type Style uint8

const (
	PropertiesStyle Style = iota // min.insync.replicas=2
	EnvStyle                     // KAFKA_MIN_INSYNC_REPLICAS=2
	CfgStyle                     // KAFKA_CFG_MIN_INSYNC_REPLICAS=2
	ConfStyle                    // heartbeat = 60
	YamlStyle                    // min.insync.replicas: 2
	ErlangStyle                  // {heartbeat, 60}
)

// Write spells the assignment of a setting.
func (s Style) Write(name, value string) string {
	switch s {
	case ConfStyle:
		return name + " = " + value
	case YamlStyle:
		return name + ": " + value
	case ErlangStyle:
		return "{" + name + ", " + value + "}"
	}
	return s.Key(name) + "=" + value
}

// Key is the name of a setting in this style.
func (s Style) Key(name string) string {
	switch s {
	case EnvStyle:
		return "KAFKA_" + variableName(name)
	case CfgStyle:
		return "KAFKA_CFG_" + variableName(name)
	}
	return name
}

func variableName(name string) string {
	return strings.ToUpper(strings.NewReplacer("_", "__", "-", "___", ".", "_").Replace(name))
}
