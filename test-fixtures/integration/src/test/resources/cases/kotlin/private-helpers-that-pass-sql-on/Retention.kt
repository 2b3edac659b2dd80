package example

import org.springframework.jdbc.core.JdbcTemplate

fun notBlank(text: String): String {
    require(text.isNotBlank())
    return text
}

class Retention(private val jdbc: JdbcTemplate) {

    fun trimmed(given: String) {
        // expect: none
        run("SELECT count(*) FROM parcel")

        // expect: UnfencedWrite
        run("DELETE FROM parcel")

        // expect: UnverifiableSql
        run(given)
    }

    // expect: none
    private fun run(sql: String) = jdbc.execute(sql.trim())

    fun filled(days: Int) {
        // expect: UnfencedWrite
        jdbc.execute(fill("DELETE FROM parcel WHERE age > \${days} LIMIT \${rows}", days))
    }

    // expect: none
    private fun fill(template: String, days: Int) = notBlank(template).replace("\${days}", "$days").replace("\${rows}", days.toString())
}
