# The chart of a database that existed before its service became an Application.
apiVersion: v2
name: source
version: 1.0.0
