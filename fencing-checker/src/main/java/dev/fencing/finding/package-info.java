/** The rules, findings and fixes, as values. The sub-packages apply the rules to SQL, from {@code check.SqlChecker}. */
@NullMarked
package dev.fencing.rule;

import org.jspecify.annotations.NullMarked;
