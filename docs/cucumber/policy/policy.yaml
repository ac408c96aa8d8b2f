# Keeps services off nodes that are being retired.
