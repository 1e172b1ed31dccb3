/** A module that a test case imports dynamically inside `simulate`. */
exports.answer = 42;
