package cnpg

import (
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// restoreSourceName is the name of the entry in spec.externalClusters that points to the archive to restore from.
const restoreSourceName = "restored-archive"

type bootstrap struct {
	Recovery struct {
		Login  `json:",inline"`
		Source string `json:"source"`
		Target struct {
			Time string `json:"targetTime,omitempty"`
			// Backup is the ID of the base backup from which the recovery starts. If Immediate is set, the recovery
			// stops as soon as the database is consistent, instead of replaying the rest of the WAL.
			Backup    string `json:"backupID,omitempty"`
			Immediate bool   `json:"targetImmediate,omitempty"`
		} `json:"recoveryTarget,omitzero"`
	} `json:"recovery,omitzero"`
	Clone struct {
		Login  `json:",inline"`
		Source string `json:"source"`
	} `json:"pg_basebackup,omitzero"`
	InitDB InitDB `json:"initdb,omitzero"`
}

type externalCluster struct {
	Name       string       `json:"name"`
	Plugin     sourcePlugin `json:"plugin,omitzero"`
	Connection `json:",inline"`
}

type sourcePlugin struct {
	Plugin `json:",inline"`
	// Enabled is false if CloudNativePG should not load the plugin for this external cluster. It defaults to true.
	Enabled *bool `json:"enabled,omitempty"`
}

// RestoredFrom returns the archive and the recovery target from which a Cluster was bootstrapped. It returns nil if the
// Cluster was not created by a restore.
func (s *ClusterSpec) RestoredFrom() *v1alpha1.Restore {
	for _, source := range s.ExternalClusters {
		if source.Name == restoreSourceName && s.Bootstrap.Recovery.Source == restoreSourceName {
			target := s.Bootstrap.Recovery.Target
			return &v1alpha1.Restore{Archive: source.Plugin.Parameters.ServerName, Time: target.Time, Backup: target.Backup}
		}
	}
	return nil
}

// SourceStore returns the name of the ObjectStore from which a Cluster was restored, and the index of the entry in
// spec.externalClusters that names it. It returns "" and -1 if there is no such entry.
func (s *ClusterSpec) SourceStore() (store string, index int) {
	for i, source := range s.ExternalClusters {
		if source.Name == restoreSourceName {
			return source.Plugin.Parameters.Store, i
		}
	}
	return "", -1
}

// SetSourceStore changes the ObjectStore that a Cluster names as the source of its completed restore. Passing an empty
// name also disables the plugin for that source, so that the source no longer depends on an ObjectStore or on the
// plugin.
func (s *ClusterSpec) SetSourceStore(store string) {
	current, index := s.SourceStore()
	if index < 0 || current == store {
		return
	}
	s.ExternalClusters = slices.Clone(s.ExternalClusters)
	plugin := &s.ExternalClusters[index].Plugin
	plugin.Parameters.Store = store
	plugin.Enabled = nil
	if store == "" {
		plugin.Enabled = new(false)
	}
}

// RecoverFrom configures a new Cluster to bootstrap by restoring the given archive, which is a folder in the given
// ObjectStore. It sets no recovery target, so the restore replays all archived WAL.
func (s *ClusterSpec) RecoverFrom(store, archive string) {
	source := externalCluster{Name: restoreSourceName}
	source.Plugin.Name = BackupPlugin
	source.Plugin.Parameters.Store = store
	source.Plugin.Parameters.ServerName = archive
	s.ExternalClusters = []externalCluster{source}
	s.Bootstrap.Recovery.Source = restoreSourceName
}
