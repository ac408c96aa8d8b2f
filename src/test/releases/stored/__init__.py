"""Lets releases of Drover write data, and observes what other builds make of it. See `stored-data`."""
