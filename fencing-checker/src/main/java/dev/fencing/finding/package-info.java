/** The rules, findings and fixes, as values. The sub-packages apply the rules to SQL, from {@code check.SqlRules}. */
@NullMarked
package dev.fencing.finding;

import org.jspecify.annotations.NullMarked;
