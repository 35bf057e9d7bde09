// Package stored tests the guarantee of docs/reference/compatibility.md: what was written with a release keeps
// working. Each folder in testdata holds files that the release of that name wrote; they are never edited.
//
// If a test reports that a number differs because your change corrects a wrong result, add the line that it prints,
// with the reason, to testdata/efe7ec5/corrected.txt.
//
// It may import the command line and all below it.
package stored
