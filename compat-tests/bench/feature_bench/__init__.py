"""The rows of the feature benchmark, by interface. The script `features` runs them."""
