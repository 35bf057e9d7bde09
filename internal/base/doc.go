// Package base holds what knows no broker: translations, terminal layout, output files and processes. Its parts may import each
// other, and no other package of mqsim.
package base
