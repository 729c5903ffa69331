apiVersion: v2
name: pager
version: 1.0.0
