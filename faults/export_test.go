package faults

// Kinds is the table, for tests that import scenarios, which imports this package.
var Kinds = kinds
