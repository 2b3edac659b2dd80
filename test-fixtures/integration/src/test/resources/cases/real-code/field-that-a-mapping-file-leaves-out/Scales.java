package example;

class Scales {
    void weigh(Parcel parcel) {
        // expect: UnfencedWrite
        parcel.weight = 3;

        // The getter of a mapped property reads this field.
        // expect: UnfencedWrite
        parcel.from = "depot";

        // expect: none
        parcel.note = "heavy";
    }
}
