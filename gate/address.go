package gate

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/models"
)

// This file decides whether two addresses lead to the same data.

// listChangedKeys returns the keys by which a later address leads to other data. It has qualifiers only if nothing else differs.
func listChangedKeys(was, is auditrecord.VolumeID) []string {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(was)), maps.Keys(is))
	slices.Sort(keys)

	var names, qualifiers []string
	for _, key := range slices.Compact(keys) {
		switch {
		case keepsData(key, was, is):
		case auditrecord.IsQualifier(key):
			qualifiers = append(qualifiers, key)
		default:
			names = append(names, key)
		}
	}

	if names == nil {
		return qualifiers
	}
	return names
}

// keepsData reports whether the data survives the change of one name. Some can change in one direction.
func keepsData(key string, before, after auditrecord.VolumeID) bool {
	was, is := before[key], after[key]
	hasOneProject := (before[auditrecord.Project] == "") != (after[auditrecord.Project] == "") // two are compared under their own key
	if key == "volume" && hasOneProject && !mayBeEqual(spellVolume(before), spellVolume(after)) {
		return false
	}
	if mayBeEqual(was, is) || (auditrecord.IsQualifier(key) && (was == "" || is == "")) {
		return true
	}

	switch key {
	case auditrecord.Project:
		return isSameProject(was, is)
	case auditrecord.Folder, "directory":
		isRelative := before[auditrecord.Folder] != "" && after[auditrecord.Folder] != ""
		return isRelative && path.Join(before[auditrecord.Folder], before["directory"]) == path.Join(after[auditrecord.Folder], after["directory"])
	case auditrecord.NodeName: // one side may spell out a part that the other leaves open
		return matchesName(was, is) || matchesName(is, was)
	case auditrecord.Instance: // the address of a module that was not read stands for the cluster in it
		return slices.ContainsFunc(strings.Split(after[auditrecord.Formerly], auditrecord.FormerlySeparator), func(former string) bool {
			return mayBeEqual(was, former) || strings.HasPrefix(former, was+".")
		})
	case auditrecord.Formerly:
		return true
	}
	return after != nil && isUpdatedInPlace(key, was, is)
}

// isSameProject compares the names of Compose projects. "./" is the checkout, whose name can be the one that the other side writes out.
func isSameProject(was, is string) bool {
	isWrittenOut := (was == "./" && !strings.HasSuffix(is, "/")) || (is == "./" && !strings.HasSuffix(was, "/"))
	return isWrittenOut || mayBeEqual(strings.TrimSuffix(was, "/"), strings.TrimSuffix(is, "/"))
}

// isUpdatedInPlace reports whether Terraform's provider keeps a managed cluster when an argument changes in this direction.
func isUpdatedInPlace(key, was, is string) bool {
	switch key {
	case auditrecord.KafkaVersion: // the provider replaces an MSK cluster for a downgrade,
		return models.CompareVersions(is, was) >= 0
	case auditrecord.StorageMode: // and to leave tiered storage
		return is != "LOCAL"
	case auditrecord.KMSKey:
		return is == auditrecord.DefaultKey
	case "encryption_at_rest_kms_key_arn", "kms_key_id", "subnet_ids": // computed arguments keep their value when they are removed
		return is == ""
	}
	return false
}

// spellVolume returns the name of a Compose volume with that of the folder which Compose prefixes, if that is known.
func spellVolume(v auditrecord.VolumeID) string {
	folder, isFolder := strings.CutSuffix(v[auditrecord.Project], "/")
	if !isFolder || folder == "." {
		return v["volume"]
	}
	return folder + strings.TrimPrefix(v["volume"], auditrecord.Unknown)
}

// spellNames returns some names of a volume as KEY=NAME,KEY=NAME.
func spellNames(v auditrecord.VolumeID, keys []string) string {
	var names []string
	for _, key := range keys {
		if v[key] != "" {
			names = append(names, key+"="+strings.TrimPrefix(v[key], auditrecord.Unknown+"_")) // Compose prefixes the name of its project
		}
	}
	return strings.Join(names, ",")
}

// mayBeEqual reports whether two names can be the same. If both have unknown parts, those are taken to be the same, or else *_data could be *_new_data.
func mayBeEqual(a, b string) bool {
	if a == b || a == auditrecord.Unknown || b == auditrecord.Unknown {
		return true
	}
	if strings.Contains(b, auditrecord.Unknown) {
		a, b = b, a
	}
	return !strings.Contains(b, auditrecord.Unknown) && matchesName(a, b)
}

// literal hides what path.Match would take for syntax, so that an unknown part can hold several folders and an instance key is no class.
var literal = strings.NewReplacer("/", " ", "[", "(", "?", " ", `\`, " ")

// matchesName reports whether the unknown parts of a pattern can be filled in to give a name.
func matchesName(pattern, name string) bool {
	if !strings.Contains(pattern, auditrecord.Unknown) {
		return false
	}
	matches, _ := path.Match(literal.Replace(pattern), literal.Replace(name)) // no syntax is left that could be malformed
	return matches
}
