/**
 * Follows the transactions of an application's own code: where they begin and end, which claims they have checked, and
 * which locks they hold. {@link dev.fencing.code.commit.Interpreter} explains the method.
 */
@NullMarked
package dev.fencing.code.commit;

import org.jspecify.annotations.NullMarked;
