/** Divides the tests into levels, records which tests a build has run, and checks that record. */
package dev.drover.levels;
