import org.springframework.scheduling.annotation.Scheduled;

class Dunning {
    Club club;

    @Scheduled(fixedDelay = 1000)
    void run() {
        club.warn(1);
        club.expel(2);
    }
}
