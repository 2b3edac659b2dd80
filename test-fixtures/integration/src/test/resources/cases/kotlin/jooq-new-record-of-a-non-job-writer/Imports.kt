package com.example.kitchen

import dev.fencing.annotations.NonJobWriter
import org.jooq.DSLContext
import org.jooq.Field

@NonJobWriter(tables = ["recipe"], reason = "the editor's import")
class Imports(private val sql: DSLContext) {
    // expect: none
    fun rename(name: String) {
        sql.fetchOne(Recipe.RECIPE)?.let {
            it.name = name
            it.store()
        }
    }

    // expect: UnfencedWrite
    fun copy(form: Any) = sql.newRecord(Recipe.RECIPE, form).insert()

    // expect: UnfencedWrite
    fun fill(form: Any) = RecipeRecord().apply { from(form) }.insert()

    // expect: UnfencedWrite
    fun stamp() {
        val recipe = sql.newRecord(Recipe.RECIPE)
        recipe[WRITER_EPOCH] = 7L
        recipe.insert()
    }

    // expect: UnfencedWrite
    fun save(recipe: RecipeRecord) = recipe.store()

    companion object {
        lateinit var WRITER_EPOCH: Field<Long>
    }
}
