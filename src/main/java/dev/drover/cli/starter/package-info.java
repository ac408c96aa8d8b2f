/**
 * Implements {@code drover config init}, which writes a starter: a cluster file with safe settings,
 * and a feature that tests it. The templates are resources of this package. The shipped examples of
 * the same services are generated from them.
 */
package dev.drover.cli.starter;
