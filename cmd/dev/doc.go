// Package dev holds the programs and checks for contributors. They may import every package, and no other package imports them.
package dev
