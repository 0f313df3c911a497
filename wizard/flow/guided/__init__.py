"""Steps, plain-language questions and help of the wizard."""
