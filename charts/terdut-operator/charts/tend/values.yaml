# Helm uses this value as the condition of the subchart if modules.tend.enabled is not set.
byDefault: false
