package com.example.kitchen

import dev.fencing.annotations.NonJobWriter
import org.jooq.DSLContext
import org.jooq.impl.DSL
import org.jooq.impl.TableImpl
import org.jooq.impl.UpdatableRecordImpl

class Recipe : TableImpl<RecipeRecord>(DSL.name("recipe")) {
    companion object {
        val RECIPE = Recipe()
    }
}

class RecipeRecord : UpdatableRecordImpl<RecipeRecord>(Recipe.RECIPE) {
    var name: String?
        get() = get(1) as String?
        set(value) = set(1, value)
}

@NonJobWriter(tables = ["recipe"], reason = "the editor's form")
class RecipeForm(private val sql: DSLContext) {
    // jOOQ inserts only the columns that were set, so the epoch keeps its default.
    // expect: none
    fun submit(name: String) = sql.newRecord(Recipe.RECIPE).also { it.name = name }.insert()
}
