// Package kinds is the table of the kinds of object that an Application has or reads, and names single objects by [Ref].
package kinds
