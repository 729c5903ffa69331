#!/bin/bash
# Writes each variable GITEA__section__KEY into app.ini, as the image of Gitea does, and starts Gitea.
set -eu
mkdir -p "$HOME"
for variable in "${!GITEA__@}"; do
	setting=${variable#GITEA__}
	printf '[%s]\n%s = %s\n' "${setting%%__*}" "${setting#*__}" "${!variable}" # the last value of a key counts
done >>/etc/gitea/app.ini
exec gitea web
