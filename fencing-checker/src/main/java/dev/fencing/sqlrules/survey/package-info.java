/** Recognises job tables that are not declared. It serves only the survey, and proves nothing. */
@NullMarked
package dev.fencing.sqlrules.survey;

import org.jspecify.annotations.NullMarked;
