"""What every layer uses: errors, the operator's variables, advice and the clock."""
