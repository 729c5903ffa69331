# Helm uses this value as the condition of the subchart if modules.steward.enabled is not set.
byDefault: false
