package bank

import dev.fencing.annotations.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@org.springframework.web.bind.annotation.RestController class Bad6Web(val accounts: Accounts) {
    @org.springframework.web.bind.annotation.PostMapping("/close") fun run() { accounts.deleteById(2) } // expect: UnfencedWrite
}
