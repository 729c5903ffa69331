package application

var SharedChanges = sharedChanges
